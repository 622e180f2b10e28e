// g++ -O3 -std=c++17 -DNODES=195 -o model model.cpp && ./model SECONDS
//
// A lower bound for the cost of a message. It does the frequent work of a run: three to four events, processor queues, stores, stamps, jitter and a
// fingerprint. It has no rare rule: no dials, expiry, callbacks, congestion window, faults or measurements. Nodes are in 13 regions, each has six clients and
// publishes every 0.6 s. Prints the messages and the processor time of the second half of the run, as one line of JSON.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <vector>

constexpr int keysPerNode = 6, clientsPerNode = 6, regions = 13;
constexpr int logLength = 4096, logMask = logLength - 1;
constexpr int hopBits = 6, hopMask = (1 << hopBits) - 1;
constexpr int infosPerMessage = 8, infosPerDelta = 64;
constexpr int none = INT32_MAX;
constexpr double unset = -1e18, publishingInterval = 0.6e9;

// An info is fact << hopBits | hops. A job is a message, or ~end for a pass of that end's sender. An event is a node whose job is done, or NODES + message.

struct Fact { int key, origin, length; double stamp; };

enum class State { sending, travelling, takenIn, received };

struct Message {
  double time;
  int next, end, stampVersion, length;
  State state;
  int count, infos[infosPerMessage];
};
static_assert(sizeof(Message) == 64);

struct Alea {
  double s0, s1, s2, carry = 1;
  double uniform() {
    double sum = 2091639 * s0 + carry * 0x1p-32;
    carry = int(sum);
    s0 = s1;
    s1 = s2;
    return s2 = sum - carry;
  }
};

struct End {
  int node, peer, peerEnd, next;
  // At the last pass: the end of the node's log, and the version of its stamps. From the last message: the version of the peer's.
  int logPosition, ownVersion, peerVersion;
  bool isQueued, isClient;
  int unacknowledged;
  double latency, lastArrival, lastReceived, sentBytes;
  Alea random;
};

struct JobList { int first = none, last = none; };

struct Node {
  double time;
  int next, job;
  JobList started, waiting;
  bool isBusy;
  int logEnd, stampVersion, endCount, ends[3 * clientsPerNode + 2];
  double uplinkFreeAt, downlinkFreeAt;
};

struct Store {
  int infos[NODES * keysPerNode], log[logLength];
  // By origin, and what each change has replaced.
  double stamps[NODES], earlierStamps[logLength];
  int changes[NODES], earlierChanges[logLength];

  double stampAt(int origin, int version) const {
    double stamp = stamps[origin];
    for (int change = changes[origin]; change >= version; change = earlierChanges[change & logMask]) stamp = earlierStamps[change & logMask];
    return stamp;
  }
};

static std::vector<Fact> facts{{0, 0, 0, unset}};
static std::vector<Message> messages;
static std::vector<End> ends;
static Node nodes[NODES];
static Store stores[NODES];
static int freeMessage = none;
static long sent;
static double now;

static double uniform() {
  static uint64_t state = 88172645463325252ull;
  state ^= state << 13;
  state ^= state >> 7;
  state ^= state << 17;
  return (state >> 11) * 0x1p-53;
}

// As in src/measure/events/fingerprint.ts.
static struct {
  uint32_t a = 0x811c9dc5, b = 0x9e3779b9;
  void word(uint32_t word) {
    a = (a ^ word) * 0x01000193;
    a ^= a >> 15;
    b = (b ^ word) * 0x85ebca6b;
    b ^= b >> 13;
  }
  void add(int kind, int node, std::initializer_list<int64_t> numbers) {
    word(kind << 24 | node);
    number(now);
    for (int64_t value : numbers) number(value);
  }
  void number(int64_t value) {
    word(value);
    word(value >> 32);
  }
} fingerprint;

// A timing wheel with slots of 4 us over one second, whose events are linked through their own records.
static class Wheel {
  static constexpr int slots = 1 << 18;
  static constexpr double width = 4096;
  std::vector<int> firsts = std::vector<int>(slots, none);
  uint64_t occupied[slots / 64] = {};
  struct { double time; int event; } sorted[1 << 16];
  int head = 0, tail = 0;
  long opened = 0;
  double limit = 0;

  static double& timeOf(int event) { return event < NODES ? nodes[event].time : messages[event - NODES].time; }
  static int& nextOf(int event) { return event < NODES ? nodes[event].next : messages[event - NODES].next; }

  void insert(double time, int event) {
    int at = tail++;
    for (; at > head && sorted[at - 1].time > time; at--) sorted[at] = sorted[at - 1];
    sorted[at] = {time, event};
  }

  void open(long number) {
    int slot = number % slots;
    opened = number;
    limit = (number + 1) * width;
    head = tail = 0;
    for (int event = firsts[slot]; event != none; event = nextOf(event)) insert(timeOf(event), event);
    firsts[slot] = none;
    occupied[slot / 64] &= ~(1ull << slot % 64);
  }

 public:
  void post(double time, int event) {
    if (time < limit) return insert(time, event);
    int slot = long(time / width) % slots;
    timeOf(event) = time;
    nextOf(event) = firsts[slot];
    firsts[slot] = event;
    occupied[slot / 64] |= 1ull << slot % 64;
  }

  double nextTime() {
    for (long number = opened; head == tail && number < opened + slots; number += 64 - number % 64)
      if (uint64_t bits = occupied[number % slots / 64] >> number % 64) open(number + __builtin_ctzll(bits));
    return head < tail ? sorted[head].time : INFINITY;
  }

  int pop() { return sorted[head++].event; }
} wheel;

// The processor

static void run(int job);
static int& nextJob(int job) { return job >= 0 ? messages[job].next : ends[~job].next; }

static int takeJob(Node& node) {
  JobList& list = node.started.first != none ? node.started : node.waiting;
  int job = list.first;
  if (job != none) list.first = nextJob(job);
  return job;
}

static void work(int id, int job) {
  Node& node = nodes[id];
  node.isBusy = true;
  // Passes take no time.
  for (; job < 0; job = takeJob(node)) run(job);
  node.isBusy = job != none;
  node.job = job;
  if (node.isBusy) wheel.post(now + 60000 + 4000 * messages[job].count, id);
}

static void submit(int id, JobList& list, int job) {
  if (!nodes[id].isBusy) return work(id, job);
  nextJob(job) = none;
  (list.first == none ? list.first : nextJob(list.last)) = job;
  list.last = job;
}

// The protocol

static void send(int end, const int* infos, int count) {
  if (freeMessage == none) {
    freeMessage = messages.size();
    messages.emplace_back().next = none;
  }
  int id = freeMessage, node = ends[end].node;
  Message& message = messages[id];
  freeMessage = message.next;
  message = {0, none, end, nodes[node].stampVersion, 13 * NODES + 40, State::sending, count, {}};
  for (int at = 0; at < count; at++) {
    message.infos[at] = infos[at];
    message.length += facts[infos[at] >> hopBits].length + 2;
  }
  sent++;
  fingerprint.add(4, node, {message.length, NODES});
  submit(node, nodes[node].started, id);
}

static void sendDelta(int id) {
  End& end = ends[id];
  const Node& node = nodes[end.node];
  const Store& store = stores[end.node];
  int delta[infosPerDelta], count = 0;
  for (int position = std::max(end.logPosition, node.logEnd - logLength + infosPerDelta); position < node.logEnd; position++) {
    int info = store.log[position & logMask];
    const Fact& fact = facts[info >> hopBits];
    bool isKnown = fact.stamp <= stores[end.peer].stampAt(fact.origin, end.peerVersion) || fact.stamp <= store.stampAt(fact.origin, end.ownVersion);
    if (!isKnown && store.infos[fact.key] == info && count < infosPerDelta) delta[count++] = info;
  }
  end.isQueued = false;
  end.logPosition = node.logEnd;
  end.ownVersion = node.stampVersion;
  if (count > 1) std::sort(delta, delta + count, [](int a, int b) { return facts[a >> hopBits].key < facts[b >> hopBits].key; });
  for (int at = 0; at < count; at += infosPerMessage) send(id, delta + at, std::min(infosPerMessage, count - at));
}

static void wakeSenders(int id) {
  Node& node = nodes[id];
  for (int at = 0; at < node.endCount; at++) {
    int end = node.ends[at];
    if (ends[end].isQueued) continue;
    ends[end].isQueued = true;
    submit(id, node.waiting, ~end);
  }
}

static void storeInfo(int id, int info) {
  Node& node = nodes[id];
  Store& store = stores[id];
  const Fact& fact = facts[info >> hopBits];
  store.infos[fact.key] = store.log[node.logEnd++ & logMask] = info;
  if (fact.stamp > store.stamps[fact.origin]) {
    store.earlierStamps[node.stampVersion & logMask] = store.stamps[fact.origin];
    store.earlierChanges[node.stampVersion & logMask] = store.changes[fact.origin];
    store.stamps[fact.origin] = fact.stamp;
    store.changes[fact.origin] = node.stampVersion++;
  }
  fingerprint.add(3, id, {fact.origin, info & hopMask, int64_t(fact.stamp)});
}

static void receive(int id) {
  Message& message = messages[id];
  int endId = ends[message.end].peerEnd;
  End& end = ends[endId];
  fingerprint.add(5, end.node, {message.length});
  bool isAnyFresh = false;
  for (int at = 0; at < message.count; at++) {
    int info = message.infos[at] + 1;
    const Fact& fact = facts[info >> hopBits];
    int old = stores[end.node].infos[fact.key];
    if (info >> hopBits == old >> hopBits ? info >= old : fact.stamp <= facts[old >> hopBits].stamp) continue;
    storeInfo(end.node, info);
    isAnyFresh = true;
  }
  end.peerVersion = message.stampVersion;
  message.next = freeMessage;
  freeMessage = id;
  if (isAnyFresh) wakeSenders(end.node);
  if (!end.isClient) send(endId, nullptr, 0);
}

static void publish(int node) {
  facts.push_back({node * keysPerNode + int(uniform() * keysPerNode), node, 60 + int(uniform() * 80), now + 1});
  storeInfo(node, (facts.size() - 1) << hopBits);
  wakeSenders(node);
}

// The network, at 1 Gbit/s

static void leave(int id) {
  Message& message = messages[id];
  End& end = ends[message.end];
  int bytes = message.length + 14 + 52 * ((message.length + 1500) / 1448);
  double& departure = nodes[end.node].uplinkFreeAt;
  departure = std::max(now, departure) + 8 * bytes;
  double radius = sqrt(-2 * log(1 - end.random.uniform()));
  double normal = radius * cos(2 * M_PI * end.random.uniform());
  end.lastArrival = std::max(end.lastArrival, departure + round(end.latency * exp(0.1 * normal - 0.005)));
  end.sentBytes += bytes;
  end.unacknowledged = 0;
  fingerprint.add(7, end.node, {bytes});
  message.state = State::travelling;
  wheel.post(end.lastArrival, NODES + id);
}

static void arrive(int id) {
  Message& message = messages[id];
  const End& from = ends[message.end];
  Node& node = nodes[from.peer];
  int bytes = message.length + 66;
  if (message.state == State::travelling) {
    node.downlinkFreeAt = std::max(now, node.downlinkFreeAt + 8 * bytes);
    message.state = State::takenIn;
    if (node.downlinkFreeAt > now) return wheel.post(node.downlinkFreeAt, NODES + id);
  }
  ends[from.peerEnd].lastReceived = now;
  ends[from.peerEnd].unacknowledged++;
  fingerprint.add(8, from.peer, {bytes});
  message.state = State::received;
  submit(from.peer, node.waiting, id);
}

static void connect(int client) {
  int server = uniform() * NODES;
  while (server == client || nodes[server].endCount >= 2 * clientsPerNode + 2) server = (server + 1) % NODES;
  double latency = client % regions == server % regions ? 0.4e6 : 2e6 + uniform() * 130e6;
  for (int node : {client, server}) {
    int id = ends.size();
    End& end = ends.emplace_back();
    end.node = node;
    end.isClient = node == client;
    end.peer = end.isClient ? server : client;
    end.peerEnd = id ^ 1;
    end.latency = latency;
    end.random = {uniform(), uniform(), uniform()};
    nodes[node].ends[nodes[node].endCount++] = id;
  }
}

// The run

static void run(int job) {
  if (job < 0) sendDelta(~job);
  else if (messages[job].state == State::sending) leave(job);
  else receive(job);
}

static void runUntil(double end) {
  static double publicationTime;
  static int publications;
  while ((now = std::min(wheel.nextTime(), publicationTime)) <= end) {
    if (now == publicationTime) {
      publish(publications++ % NODES);
      publicationTime += publishingInterval / NODES;
    } else if (int event = wheel.pop(); event < NODES) {
      run(nodes[event].job);
      work(event, takeJob(nodes[event]));
    } else {
      arrive(event - NODES);
    }
  }
}

int main(int count, char** arguments) {
  double duration = 1e9 * (count > 1 ? atof(arguments[1]) : 4);
  for (int node = 0; node < NODES; node++) {
    std::fill_n(stores[node].stamps, NODES, unset);
    std::fill_n(stores[node].changes, NODES, -1);
    for (int client = 0; client < clientsPerNode; client++) connect(node);
  }
  runUntil(duration / 2);
  sent = 0;
  clock_t start = clock();
  runUntil(duration);
  double seconds = double(clock() - start) / CLOCKS_PER_SEC;
  printf("{\"messages\":%ld,\"cpu\":%f,\"fingerprint\":\"%08x%08x\"}\n", sent, seconds, fingerprint.a, fingerprint.b);
}
