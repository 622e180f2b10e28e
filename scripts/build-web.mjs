// Makes the page that interactive reports are filled into: src/report/web in one file, dist/web/report.html.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "vite";

const root = fileURLToPath(new URL("../src/report/web/", import.meta.url));

/** @returns {Promise<string>} */
export async function buildPlayground() {
  const page = await buildPage("../../tools/play/page/main.ts", ["yaml"]);
  // The worker inherits the page's policy, and protobufjs compiles its encoders from our fixed schema.
  return page.replace("script-src", "worker-src blob:; script-src 'unsafe-eval'");
}

/**
 * @param {string} [entry]
 * @param {readonly string[]} [packages] What it may use beside Chart.js and fflate.
 * @returns {Promise<string>}
 */
export async function buildPage(entry = "main.ts", packages = []) {
  const { output } = (
    await build({
      configFile: false,
      root,
      logLevel: "warn",
      build: {
        rolldownOptions: { checks: { bundlerTimings: false } },
        write: false,
        target: "es2022",
        cssCodeSplit: false,
        modulePreload: false,
        lib: { entry: root + entry, formats: ["iife"], name: "report", cssFileName: "style" },
      },
    })
  ).at(0);
  // An import that reaches far would make every page larger.
  const foreign = output
    .flatMap(({ modules = {} }) => Object.keys(modules))
    .filter((id) => !packages.some((name) => id.includes(`node_modules/${name}/`)))
    .filter((id) => id.includes("node_modules") && !/node_modules\/(chart\.js|@kurkle|fflate)\//.test(id));
  if (foreign.length > 0) throw new Error(`the page does not need ${foreign[0]}: import less of what leads to it`);
  const text = (ending) => {
    const file = output.find(({ fileName }) => fileName.endsWith(ending));
    return String(file.code ?? file.source).trim();
  };
  // An end of a script or a comment in a string would end the element.
  const script = text(".js").replaceAll("</script", "<\\/script").replaceAll("<!--", "<\\!--");
  const hash = createHash("sha256").update(script).digest("base64");
  return readFileSync(`${root}template.html`, "utf8")
    .replace("{{script-hash}}", `sha256-${hash}`)
    .replace("<style></style>", () => `<style>${text(".css")}</style>`)
    .replace("<script></script>", () => `<script>${script}</script>`);
}
