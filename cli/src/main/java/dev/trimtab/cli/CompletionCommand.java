package dev.trimtab.cli;

import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the script that lets a shell complete commands. The script asks {@link CompleteCommand}. */
@Command(
        name = "completion",
        description = "Print the script with which a shell completes commands, options, names, CDNs and active drains.",
        footer = {
            "",
            "Add the line for your shell to its start file. Names and ids are missing if no controller answers "
                    + "within 2 seconds.",
            "Example: source <(trimtab completion bash)",
            "zsh:     source <(trimtab completion zsh)",
            "fish:    trimtab completion fish | source"
        })
final class CompletionCommand extends Subcommand implements Runnable {
    /** The supported shells. */
    enum Shell {
        BASH("""
                _trimtab() {
                  mapfile -t COMPREPLY < <("${COMP_WORDS[0]/#\\~/$HOME}" complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
                }
                complete -o default -F _trimtab trimtab
                """),
        ZSH("""
                #compdef trimtab
                _trimtab() {
                  local -a found
                  found=("${(@f)$("${(Q)words[1]/#\\~/$HOME}" complete -- "${(@Q)words[2,CURRENT]}" 2>/dev/null)}")
                  if [[ -n $found[1] ]]; then compadd -a found; else _files; fi
                }
                if ! (( $+functions[compdef] )); then autoload -Uz compinit && compinit; fi
                compdef _trimtab trimtab
                """),
        FISH("""
                function __trimtab_complete
                  set -l words (commandline -opc)
                  set -l last (commandline -ct)
                  set -l command (string replace -r '^~' $HOME $words[1])
                  set -l found ($command complete -- $words[2..-1] "$last" 2>/dev/null)
                  if test (count $found) -gt 0
                    printf '%s\\n' $found
                  else
                    __fish_complete_path "$last"
                  end
                end
                complete -c trimtab -f -a '(__trimtab_complete)'
                """);

        private final String script;

        Shell(String script) {
            this.script = script;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    Shell shell = Shell.BASH;

    @Override
    public void run() {
        command.commandLine().getOut().print(shell.script);
        command.commandLine().getOut().flush();
    }
}
