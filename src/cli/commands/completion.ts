import { exitCode } from "../../runner/terminal/exit-code.ts";
import { type Command, nameOf } from "../command.ts";

/** `completion`: prints a script with which a shell completes commands and options; it completes files by itself. */
export function completionOf(commands: readonly Command[]): Command {
  return {
    usage: "completion",
    summary: "Print a script that completes commands and options in bash and zsh",
    positional: null,
    options: {},
    examples: [["completion >> ~/.bashrc", "or ~/.zshrc; works in new shells"]],
    prepare: () => async (io) => {
      io.out(script(commands));
      return exitCode.ok;
    },
  };
}

function script(commands: readonly Command[]): string {
  const names = commands.map(nameOf);
  const cases = commands.map(({ options }, index) => {
    const words = ["help", ...Object.keys(options)].map((name) => `--${name}`);
    return `    ${names[index]}) words="${words.join(" ")}" ;;`;
  });
  return `# gossipsim: completion for bash and zsh
[ -n "\${ZSH_VERSION-}" ] && autoload -U +X bashcompinit && bashcompinit
_gossipsim() {
  local words
  case "\${COMP_WORDS[1]}" in
${cases.join("\n")}
  esac
  if [ "$COMP_CWORD" -eq 1 ]; then words="${names.join(" ")} --help --version"; fi
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _gossipsim gossipsim
`;
}
