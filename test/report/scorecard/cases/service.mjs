export default (node, host) => {
  const { bug } = host.options;
  const numbers = (length) => Array.from({ length }, () => host.random());
  let [reports, configs] = [0, 0];
  host.after("2 s", () => node.addInfo(`routes:${node.id}`, numbers(3000)));
  host.every("1 s", () => node.addInfo(`load:${node.id}`, numbers({ big: 8, grow: ++reports }[bug] ?? 1)));
  host.every("10 s", () => {
    if (node.id === 1 && (bug !== "freeze" || configs++ === 0)) node.addInfo("config", host.random());
  });
};
