<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gossipsim check" tests="77" failures="20" errors="1">
  <testsuite name="ok" file="scenarios/ok.yaml" tests="6" failures="0" errors="0" skipped="0">
    <testcase classname="ok" name="baseline: protobuf bytes"/>
    <testcase classname="ok" name="baseline: on the wire"/>
    <testcase classname="ok" name="baseline: time"/>
    <testcase classname="ok" name="baseline: overlay"/>
    <testcase classname="ok" name="baseline: other metrics"/>
    <testcase classname="ok" name="baseline: course"/>
  </testsuite>
  <testsuite name="tolerated" file="scenarios/tolerated.yaml" tests="6" failures="0" errors="0" skipped="0">
    <testcase classname="tolerated" name="baseline: protobuf bytes">
      <system-out>bytes.total  1,000,000 B  →  1,001,000 B  +1,000 B    +0.1 %  tolerated
bytes.infos    600,000 B  →    601,000 B  +1,000 B  +0.167 %  tolerated
</system-out>
    </testcase>
    <testcase classname="tolerated" name="baseline: on the wire"/>
    <testcase classname="tolerated" name="baseline: time"/>
    <testcase classname="tolerated" name="baseline: overlay"/>
    <testcase classname="tolerated" name="baseline: other metrics"/>
    <testcase classname="tolerated" name="baseline: course">
      <system-out>within tolerance: different: payload +0.1 %
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
payload bytes: infos +1,000 B
</system-out>
    </testcase>
  </testsuite>
  <testsuite name="beyond-tolerance" file="scenarios/beyond-tolerance.yaml" tests="6" failures="2" errors="0" skipped="0">
    <testcase classname="beyond-tolerance" name="baseline: protobuf bytes">
      <system-out>bytes.total  1,000,000 B  →  1,001,000 B  +1,000 B  +0.1 %  tolerated
</system-out>
    </testcase>
    <testcase classname="beyond-tolerance" name="baseline: on the wire"/>
    <testcase classname="beyond-tolerance" name="baseline: time"/>
    <testcase classname="beyond-tolerance" name="baseline: overlay">
      <failure type="baseline" message="hops.max 4 → 5 +1 +25 % worse">hops.max  4  →  5  +1  +25 %  worse
</failure>
    </testcase>
    <testcase classname="beyond-tolerance" name="baseline: other metrics"/>
    <testcase classname="beyond-tolerance" name="baseline: course">
      <failure type="baseline" message="different: hops.max +25 %">different: hops.max +25 %
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
overlay: hops.max +1 (+25 %)
</failure>
    </testcase>
  </testsuite>
  <testsuite name="better" file="scenarios/better.yaml" tests="6" failures="3" errors="0" skipped="0">
    <testcase classname="better" name="baseline: protobuf bytes">
      <failure type="baseline" message="bytes.total 1,000,000 B → 800,000 B -195 KiB -20 % better, and 1 more metric">bytes.total   1,000,000 B  →  800,000 B  -195 KiB    -20 %  better
bytes.stamps    300,000 B  →  100,000 B  -195 KiB  -66.7 %  better
</failure>
    </testcase>
    <testcase classname="better" name="baseline: on the wire">
      <failure type="baseline" message="bytes.wire 1,400,000 B → 1,200,000 B -195 KiB -14.3 % better">bytes.wire  1,400,000 B  →  1,200,000 B  -195 KiB  -14.3 %  better
</failure>
    </testcase>
    <testcase classname="better" name="baseline: time"/>
    <testcase classname="better" name="baseline: overlay"/>
    <testcase classname="better" name="baseline: other metrics"/>
    <testcase classname="better" name="baseline: course">
      <failure type="baseline" message="different: wire bytes -14.3 %; most in stamps">different: wire bytes -14.3 %; most in stamps
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
payload bytes: stamps -195 KiB
</failure>
    </testcase>
  </testsuite>
  <testsuite name="worse" file="scenarios/worse.yaml" tests="6" failures="3" errors="0" skipped="0">
    <testcase classname="worse" name="baseline: protobuf bytes">
      <failure type="baseline" message="bytes.total 1,000,000 B → 1,000,001 B +1 B +0.0001 % worse, and 1 more metric">bytes.total  1,000,000 B  →  1,000,001 B  +1 B    +0.0001 %  worse
bytes.infos    600,000 B  →    600,001 B  +1 B  +0.000167 %  worse
</failure>
    </testcase>
    <testcase classname="worse" name="baseline: on the wire"/>
    <testcase classname="worse" name="baseline: time">
      <failure type="baseline" message="membership.time 1.32 s → never gone worse">membership.time  1.32 s  →  never  gone  worse
</failure>
    </testcase>
    <testcase classname="worse" name="baseline: overlay"/>
    <testcase classname="worse" name="baseline: other metrics"/>
    <testcase classname="worse" name="baseline: course">
      <failure type="baseline" message="different: start-up 1.32 s → never">different: start-up 1.32 s → never
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
payload bytes: infos +1 B
time: membership.time gone
</failure>
    </testcase>
  </testsuite>
  <testsuite name="violated-expectation" file="scenarios/violated-expectation.yaml" tests="8" failures="3" errors="0" skipped="0">
    <testcase classname="violated-expectation" name="expectation: membership.time at most 2 s">
      <system-out>1.32 s</system-out>
    </testcase>
    <testcase classname="violated-expectation" name="expectation: bytes.total at most 500 KB">
      <failure type="expectation" message="1,000,000 B, 100 % over">1,000,000 B, 100 % over</failure>
    </testcase>
    <testcase classname="violated-expectation" name="baseline: protobuf bytes"/>
    <testcase classname="violated-expectation" name="baseline: on the wire"/>
    <testcase classname="violated-expectation" name="baseline: time"/>
    <testcase classname="violated-expectation" name="baseline: overlay"/>
    <testcase classname="violated-expectation" name="baseline: other metrics">
      <failure type="baseline" message="redundancy 25 % → 31 % +6 points +24 % worse">redundancy  25 %  →  31 %  +6 points  +24 %  worse
</failure>
    </testcase>
    <testcase classname="violated-expectation" name="baseline: course">
      <failure type="baseline" message="different: redundancy +24 %">violates bytes.total at most 500 KB: 1,000,000 B, 100 % over
different: redundancy +24 %
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
</failure>
    </testcase>
  </testsuite>
  <testsuite name="failed-run" file="scenarios/failed-run.yaml" tests="8" failures="0" errors="1" skipped="7">
    <testcase classname="failed-run" name="run: seed 2">
      <error type="run" message="not enough memory: the heap reached its limit of 4.1 GiB">not enough memory: the heap reached its limit of 4.1 GiB</error>
    </testcase>
    <testcase classname="failed-run" name="expectation: bytes.total at most 2 MB">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
    <testcase classname="failed-run" name="baseline: protobuf bytes">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
    <testcase classname="failed-run" name="baseline: on the wire">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
    <testcase classname="failed-run" name="baseline: time">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
    <testcase classname="failed-run" name="baseline: overlay">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
    <testcase classname="failed-run" name="baseline: other metrics">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
    <testcase classname="failed-run" name="baseline: course">
      <skipped message="unknown: 1 of 3 runs failed"/>
    </testcase>
  </testsuite>
  <testsuite name="several-seeds" file="scenarios/several-seeds.yaml" tests="6" failures="2" errors="0" skipped="0">
    <testcase classname="several-seeds" name="baseline: protobuf bytes"/>
    <testcase classname="several-seeds" name="baseline: on the wire"/>
    <testcase classname="several-seeds" name="baseline: time">
      <failure type="baseline" message="membership.time 1.32 s → 1.32 s gone for 1 seed worse, and 1 more metric">membership.time  1.32 s  →  1.32 s  gone for 1 seed  worse
settled.time      4.1 s  →   4.1 s   new for 1 seed  better
</failure>
    </testcase>
    <testcase classname="several-seeds" name="baseline: overlay"/>
    <testcase classname="several-seeds" name="baseline: other metrics"/>
    <testcase classname="several-seeds" name="baseline: course">
      <failure type="baseline" message="worse: start-up 1.32 s → never (1 of 3 seeds)">worse: start-up 1.32 s → never (1 of 3 seeds)
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs (3 of 3 seeds differ in their events)
time: membership.time gone for 1 seed, settled.time new for 1 seed
</failure>
    </testcase>
  </testsuite>
  <testsuite name="other-settings" file="scenarios/other-settings.yaml" tests="6" failures="1" errors="0" skipped="0">
    <testcase classname="other-settings" name="baseline: protobuf bytes"/>
    <testcase classname="other-settings" name="baseline: on the wire"/>
    <testcase classname="other-settings" name="baseline: time"/>
    <testcase classname="other-settings" name="baseline: overlay"/>
    <testcase classname="other-settings" name="baseline: other metrics"/>
    <testcase classname="other-settings" name="baseline: course">
      <failure type="baseline" message="other events, with the same metrics">other events, with the same metrics
changed since the baseline: settings
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
</failure>
    </testcase>
  </testsuite>
  <testsuite name="odd-characters" file="scenarios/100 %, a:b|c`d`.yaml" tests="7" failures="3" errors="0" skipped="0">
    <testcase classname="odd-characters" name="expectation: dissemination.t99 of &lt;@all&gt;|* at most 1 s">
      <failure type="expectation" message="2 s | *over*">2 s | *over*</failure>
    </testcase>
    <testcase classname="odd-characters" name="baseline: protobuf bytes">
      <failure type="baseline" message="infos.bytes.`a|b`&lt;i&gt;@all]]&gt;%\u0001\u001b[31m\ud800\u202e, : 10 B → 20,000 B +19.5 KiB +199900 % worse">infos.bytes.`a|b`&lt;i&gt;@all]]&gt;%\u0001\u001b[31m\ud800\u202e, :  10 B  →  20,000 B  +19.5 KiB  +199900 %  worse
</failure>
    </testcase>
    <testcase classname="odd-characters" name="baseline: on the wire"/>
    <testcase classname="odd-characters" name="baseline: time"/>
    <testcase classname="odd-characters" name="baseline: overlay"/>
    <testcase classname="odd-characters" name="baseline: other metrics"/>
    <testcase classname="odd-characters" name="baseline: course">
      <failure type="baseline" message="different: infos.bytes.`a|b`&lt;i&gt;@all]]&gt;%\u0001\u001b[31m\ud800\u202e, : +199900 %">violates dissemination.t99 of &lt;@all&gt;|* at most 1 s: 2 s | *over*
different: infos.bytes.`a|b`&lt;i&gt;@all]]&gt;%\u0001\u001b[31m\ud800\u202e, : +199900 %
first difference: seed 1: ```
::error::no
around the first difference:
  \u0007 ``` @all
</failure>
    </testcase>
  </testsuite>
  <testsuite name="split" file="scenarios/split.yaml" tests="6" failures="3" errors="0" skipped="0">
    <testcase classname="split" name="baseline: protobuf bytes">
      <failure type="baseline" message="bytes.total 1,000,000 B → 550,000 B -439 KiB -45 % no gain, and 1 more metric">bytes.total  1,000,000 B  →  550,000 B  -439 KiB  -45 %  no gain
bytes.infos    600,000 B  →  150,000 B  -439 KiB  -75 %  no gain
</failure>
    </testcase>
    <testcase classname="split" name="baseline: on the wire"/>
    <testcase classname="split" name="baseline: time">
      <failure type="baseline" message="dissemination.t99.p50 310 ms → &gt; 25 s &gt; +24.7 s &gt; +7965 % worse, and 5 more metrics">dissemination.t99.p50     310 ms  →  &gt; 25 s   &gt; +24.7 s   &gt; +7965 %  worse
dissemination.complete       902  →     115        -787     -87.3 %  worse
dissemination.incomplete       0  →     787        +787              worse
dissemination.delivered    100 %  →    52 %  -48 points       -48 %  worse
dissemination.t50.p50       2 ms  →    1 ms       -1 ms       -50 %  no gain
dissemination.t99.max     400 ms  →  &gt; 55 s   &gt; +54.6 s  &gt; +13650 %  worse
</failure>
    </testcase>
    <testcase classname="split" name="baseline: overlay"/>
    <testcase classname="split" name="baseline: other metrics"/>
    <testcase classname="split" name="baseline: course">
      <failure type="baseline" message="delivered less: 787 of 902 updates did not reach every node">delivered less: 787 of 902 updates did not reach every node
first difference: seed 1: the first 2 events of 3 are the same; event 3 is the first that differs
payload bytes: infos -439 KiB
time: dissemination.t99.max &gt; +54.6 s (&gt; +13650 %), dissemination.t99.p50 &gt; +24.7 s (&gt; +7965 %), dissemination.t50.p50 -1 ms (-50 %)
</failure>
    </testcase>
  </testsuite>
  <testsuite name="new" file="scenarios/new.yaml" tests="6" failures="0" errors="0" skipped="6">
    <testcase classname="new" name="baseline: protobuf bytes">
      <skipped message="not compared with a baseline"/>
    </testcase>
    <testcase classname="new" name="baseline: on the wire">
      <skipped message="not compared with a baseline"/>
    </testcase>
    <testcase classname="new" name="baseline: time">
      <skipped message="not compared with a baseline"/>
    </testcase>
    <testcase classname="new" name="baseline: overlay">
      <skipped message="not compared with a baseline"/>
    </testcase>
    <testcase classname="new" name="baseline: other metrics">
      <skipped message="not compared with a baseline"/>
    </testcase>
    <testcase classname="new" name="baseline: course">
      <skipped message="not compared with a baseline"/>
    </testcase>
  </testsuite>
</testsuites>
