package io.supervised.tck.server;

import io.supervised.tck.ledger.Ledger;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** WildFly with one PostgreSQL data source, without XA, for both the application and the store. */
record WildFlyWithDatabase(Server wildFly, String url) implements Server {
  private static final String DATA_SOURCE = """
      <datasource jndi-name="%s" pool-name="ledger">
        <connection-url>%s</connection-url><driver>postgresql.jar</driver>
      </datasource>
      """;

  @Override
  public String id() {
    return wildFly.id();
  }

  @Override
  public String title() {
    return wildFly.title();
  }

  @Override
  public String howToAdd() {
    return wildFly.howToAdd();
  }

  @Override
  public void obtain() {
    wildFly.obtain();
  }

  @Override
  public Launch prepare(NodePlan plan) throws IOException {
    Launch launch = wildFly.prepare(plan);
    try (InputStream driver = DriverManager.getDriver(url)
        .getClass()
        .getProtectionDomain()
        .getCodeSource()
        .getLocation()
        .openStream()) {
      Files.copy(driver, launch.deployments().orElseThrow().resolve("postgresql.jar"));
    } catch (SQLException noDriver) {
      throw new IOException(noDriver);
    }
    Path file = plan.folder().resolve("configuration/standalone.xml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "<datasources>", "<datasources>" + DATA_SOURCE.formatted(Ledger.DATA_SOURCE, url)));
    List<String> command = new ArrayList<>(launch.command());
    command.add("-Dsupervised.store.data-source=" + Ledger.DATA_SOURCE);
    return new Launch(command, launch.environment(), launch.port(), launch.deployments());
  }
}
