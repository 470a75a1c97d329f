package io.supervised.engine.admin.cli;

import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.text.Spelling;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the arguments, runs the command, and turns each failure into one message and an exit code. */
public final class CommandRunner {

  private static final Pattern COMPLETE_OPTION = Pattern.compile("--(json|follow|once|[a-z]+=.*)");

  private CommandRunner() {}

  /**
   * Runs a command and returns its exit code.
   *
   * @param terminal whether {@code out} is an interactive terminal
   */
  public static int run(boolean terminal, PrintStream out, PrintStream err, String... arguments) {
    return run(terminal, System.in, out, err, arguments);
  }

  /** The same with another source than standard input. */
  public static int run(
      boolean terminal, InputStream in, PrintStream out, PrintStream err, String... arguments) {
    return new CommandLine(new RootCommand(terminal, in, out, err))
        .setOut(new PrintWriter(out, true, Charset.defaultCharset()))
        .setErr(new PrintWriter(err, true, Charset.defaultCharset()))
        .setExpandAtFiles(false) // a child's name may start with @
        .setPosixClusteredShortOptionsAllowed(false)
        .setOverwrittenOptionsAllowed(true) // an alias may have set --url already
        .setAllowSubcommandsAsOptionParameters(true)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Duration.class, CommandRunner::duration)
        .setParameterExceptionHandler((invalid, all) -> reportUsage(invalid, err))
        .setExecutionExceptionHandler((failed, command, parsed) -> reportFailure(failed, err))
        .execute(commandFirst(arguments));
  }

  /** Options may precede their command, as in {@code --limit=5 children}; picocli expects them after it. */
  private static String[] commandFirst(String[] arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    int options =
        (int) words.stream().takeWhile(COMPLETE_OPTION.asMatchPredicate()).count();
    if (options < words.size() && !words.get(options).startsWith("-")) {
      words.add(0, words.remove(options));
    }
    return words.toArray(String[]::new);
  }

  private static Duration duration(String text) {
    return Durations.tryParse(text)
        .orElseThrow(() ->
            new TypeConversionException("'" + text + "' is not a duration such as 30s or 5m"));
  }

  /** Omits the values of misplaced or mistyped options, since one may be the token. */
  private static int reportUsage(ParameterException invalid, PrintStream err) {
    CommandLine command = invalid.getCommandLine();
    if (invalid instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      String word = unmatched.getUnmatched().get(0).split("=", 2)[0];
      String positional =
          command.getSubcommands().isEmpty() ? "Unexpected argument" : "Unknown command";
      String unknown = (word.startsWith("-") ? "Unknown option" : positional) + " '" + word + "'";
      Set<String> known = word.startsWith("-")
          ? command.getCommandSpec().optionsMap().keySet()
          : command.getSubcommands().keySet();
      Optional<String> meant = Spelling.closeTo(word, known);
      if (meant.isPresent()) {
        err.println(unknown + "; did you mean '" + meant.get() + "'? See '"
            + command.getCommandSpec().qualifiedName() + " --help'");
        return ExitCodes.USAGE;
      }
      err.println(unknown);
    } else {
      err.println(withoutValues(invalid));
    }
    command.usage(err);
    return ExitCodes.USAGE;
  }

  private static String withoutValues(ParameterException invalid) {
    return String.valueOf(invalid.getMessage()).replaceAll("(?s)('--[\\w-]+)=[^<].*", "$1'");
  }

  private static int reportFailure(Exception failed, PrintStream err) throws Exception {
    switch (failed) {
      case CommandFailure failure -> {
        err.println(failure.getMessage());
        return failure.exitCode();
      }
      case InterruptedException _ -> Thread.currentThread().interrupt();
      case IOException _ -> err.println("The command failed: " + failed);
      default -> throw failed;
    }
    return ExitCodes.FAILED;
  }
}
