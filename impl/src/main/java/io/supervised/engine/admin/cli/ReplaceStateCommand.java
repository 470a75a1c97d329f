package io.supervised.engine.admin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace-state",
    description =
        "Replace a child's state, unless it has changed since it was read, and list the changes.")
final class ReplaceStateCommand extends Subcommand {

  @Parameters(index = "0", description = "The child's name.")
  String child = "";

  @Parameters(index = "1", description = "The edited output of 'state', or - for standard input.")
  Path file = Path.of("");

  @Option(
      names = "--revision",
      description = "The revision to replace. Default: the one in the file.")
  @Nullable
  String revision;

  @Option(names = "--dry-run", description = "Only validate the file and list the changes.")
  boolean dryRun;

  @Override
  public Integer call() throws IOException {
    Target target = Target.of("api", "children", child, "state")
        .with("revision", revision)
        .with("dry-run", dryRun ? "true" : null);
    try (InputStream answer = client()
        .withExtraTimeout(AdminClient.CHILD_TIMEOUT)
        .upload(target, new ByteArrayInputStream(content()))) {
      return print(new String(answer.readAllBytes(), UTF_8));
    }
  }

  private byte[] content() throws IOException {
    if (file.toString().equals("-")) {
      return System.in.readAllBytes();
    } else if (Files.isDirectory(file) || !Files.isReadable(file)) {
      throw new CommandFailure(ExitCodes.FAILED, "'" + file + "' is not a readable file");
    }
    return Files.readAllBytes(file);
  }
}
