package hello.guides;

import io.supervised.Deadline;
import io.supervised.Supervised;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@Supervised
public class Archiver {
  @Deadline("2m")
  public void copy(String from, String to) throws IOException {
    Files.copy(Path.of(from), Path.of(to));
  }
}
