package io.supervised.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node's JVM or another program, and starts it. Not thread-safe.
 *
 * <p>A collection among the words of a command contributes each of its elements. Without a log, the caller reads the standard output and
 * the standard error of the process as one stream.
 */
public final class Launcher {

  /** The launcher of the JDK that runs this JVM. */
  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** A short-lived JVM spends most of its time starting. The JVM of the tests verifies the same classes. */
  private static final List<String> QUICK_START = List.of(
      "-XX:+UseSerialGC",
      "-XX:TieredStopAtLevel=1",
      "-XX:MetaspaceSize=128m",
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:-BytecodeVerificationRemote");

  /**
   * The end of a program.
   *
   * @param output empty if it went to a log
   */
  public record Result(int exitCode, String output) {}

  private final ProcessBuilder builder = new ProcessBuilder();
  private final @Nullable Class<?> main;
  private final List<String> words;
  private final List<String> options = new ArrayList<>();
  private List<String> prefix = List.of();
  private String classPath = System.getProperty("java.class.path");
  private Redirect log = Redirect.PIPE;
  private boolean answering;
  private boolean quick;

  private Launcher(@Nullable Class<?> main, Object[] words) {
    this.main = main;
    this.words = flatten(words);
  }

  /** Any program, with its arguments. */
  public static Launcher program(Object... words) {
    return new Launcher(null, words);
  }

  /** A JVM with the class path of this one and the default options. It is killed when this JVM shuts down. */
  public static Launcher jvm(Class<?> main, Object... arguments) {
    return new Launcher(main, arguments);
  }

  /** A {@link #jvm} that trades peak performance for a cheap start. */
  public static Launcher quickJvm(Class<?> main, Object... arguments) {
    Launcher launcher = jvm(main, arguments).options(QUICK_START);
    launcher.quick = true;
    return launcher;
  }

  /** Finds an installed program on the {@code PATH}. */
  public static Optional<Path> find(String program) {
    return find(program, System.getenv("PATH"));
  }

  /** Finds an installed program in folders that are listed like those of the {@code PATH}. */
  public static Optional<Path> find(String program, String folders) {
    return Stream.of(folders.split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, program).toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst();
  }

  private static List<String> flatten(Object[] words) {
    return Stream.of(words)
        .flatMap(word -> word instanceof Collection<?> several ? several.stream() : Stream.of(word))
        .map(String::valueOf)
        .toList();
  }

  /** Adds options of the JVM. A later option overrides an earlier one. */
  public Launcher options(Object... more) {
    options.addAll(flatten(more));
    return this;
  }

  /** Adds the options that a system property of this JVM lists, with spaces between them. */
  public Launcher optionsFrom(String property) {
    return options(Stream.of(System.getProperty(property, "").split(" ", -1))
        .filter(option -> !option.isEmpty())
        .toList());
  }

  public Launcher classPath(String entries) {
    classPath = entries;
    return this;
  }

  /** Puts a command in front, which can select a network namespace or a user. */
  public Launcher behind(List<String> command) {
    prefix = command;
    return this;
  }

  public Launcher in(Path workingDirectory) {
    builder.directory(workingDirectory.toFile());
    return this;
  }

  /** Adds variables to the environment, which the process inherits from this one. */
  public Launcher environment(Map<String, String> variables) {
    return editEnvironment(all -> all.putAll(variables));
  }

  public Launcher editEnvironment(Consumer<Map<String, String>> edit) {
    edit.accept(builder.environment());
    return this;
  }

  public Launcher input(Path file) {
    builder.redirectInput(file.toFile());
    return this;
  }

  /** Writes the output to a file, and discards its earlier contents. */
  public Launcher log(Path file) {
    log = Redirect.to(file.toFile());
    return this;
  }

  public Launcher appendLog(Path file) {
    log = Redirect.appendTo(file.toFile());
    return this;
  }

  public Launcher discardOutput() {
    log = Redirect.DISCARD;
    return this;
  }

  /** Reserves the standard output for answers. The standard error goes to the log, or else to that of this JVM. */
  public Launcher answering() {
    answering = true;
    return this;
  }

  /**
   * Starts the process, and does not wait.
   *
   * @throws UncheckedIOException if the program is missing
   */
  public LaunchedProcess start() {
    if (answering) {
      builder.redirectError(log.equals(Redirect.PIPE) ? Redirect.INHERIT : log);
    } else {
      builder.redirectErrorStream(true).redirectOutput(log);
    }
    if (main == null) {
      return launch(words);
    }
    LaunchedProcess jvm = quick
        ? ClassArchive.launch(main, classPath, (path, more) -> launchJvm(main, path, more))
        : launchJvm(main, classPath, List.of());
    Survivors.killAtShutdown(jvm);
    return jvm;
  }

  private LaunchedProcess launchJvm(Class<?> mainClass, String path, List<String> firstOptions) {
    builder.environment().put("CLASSPATH", path); // keeps the command line readable
    String factor = "-D" + TimeFactor.KEY + "=" + TimeFactor.VALUE;
    String home = "-Duser.home=" + System.getProperty("java.io.tmpdir"); // for the generated secret
    return launch(JAVA, factor, home, firstOptions, options, mainClass.getName(), words);
  }

  private LaunchedProcess launch(Object... command) {
    builder.command(Stream.concat(prefix.stream(), flatten(command).stream()).toList());
    try {
      return new LaunchedProcess(builder.start());
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  /** Runs the process to its end, even if this thread is interrupted. */
  public Result run() {
    LaunchedProcess process = start();
    process.closeInput();
    String output = process.readToEnd();
    return new Result(process.awaitExit(), output);
  }

  /**
   * Runs the process to its end, and returns its output.
   *
   * @throws IllegalStateException with the output or the name of the log, unless the exit code is 0
   */
  public String runChecked() {
    Result result = run();
    if (result.exitCode() != 0) {
      throw new IllegalStateException(builder.command() + " ended with " + result.exitCode()
          + (log.file() == null ? ": " + result.output() : "; see " + log.file()));
    }
    return result.output();
  }
}
