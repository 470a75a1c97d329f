package io.supervised.engine.admin;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.supervised.engine.admin.http.Json;
import io.supervised.engine.testing.TestTimeouts;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Drives one tab of a headless Chromium through the DevTools protocol. The browser can reach only 127.0.0.1, and accepts each confirmation. */
public final class Chromium implements AutoCloseable, WebSocket.Listener {

  private final Path profile;
  private final LaunchedProcess process;
  private final Map<String, CompletableFuture<Map<String, String>>> replies =
      new ConcurrentHashMap<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final StringBuilder received = new StringBuilder();
  private WebSocket socket;
  private volatile String session = "";
  private int lastId;

  /** The system property {@code chromium}, or else a browser on the PATH. */
  public static Optional<Path> executable() {
    return Optional.ofNullable(System.getProperty("chromium"))
        .map(Path::of)
        .or(() -> Launcher.find("chromium"))
        .or(() -> Launcher.find("google-chrome"));
  }

  public Chromium(Path profile) {
    List<String> command = new ArrayList<>(List.of(
        executable().orElseThrow().toString(),
        "--headless",
        "--disable-gpu",
        "--hide-scrollbars",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--disable-dev-shm-usage",
        "--no-proxy-server",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
        "--remote-debugging-port=0",
        "--user-data-dir=" + profile,
        "about:blank"));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox");
    }
    this.profile = profile;
    this.process = Launcher.program(command).discardOutput().start();
  }

  public void open(String url) {
    List<String> endpoint = await()
        .atMost(TestTimeouts.START)
        .ignoreExceptions()
        .until(
            () -> Files.readAllLines(profile.resolve("DevToolsActivePort")),
            lines -> lines.size() == 2);
    socket = HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .buildAsync(URI.create("ws://127.0.0.1:" + endpoint.get(0) + endpoint.get(1)), this)
        .join();
    call("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads()));
    String tab = call("Target.createTarget", Map.of("url", "about:blank")).get("/result/targetId");
    session = call("Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
        .get("/result/sessionId");
    call("Page.enable", Map.of());
    call("Runtime.enable", Map.of());
    resize(1440, 1000);
    call("Page.navigate", Map.of("url", url));
  }

  /** Opens the page, and enters the token for which it asks. */
  public void open(String url, String token) {
    open(url);
    awaitText("#token[open]", "token");
    type("#token input", token);
    click("#token .primary");
    awaitText("#unlock", "Forget token");
  }

  String downloads() {
    return profile.resolve("downloads").toString();
  }

  public void resize(int width, int height) {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Returns the scalar value of an expression, as text. */
  public String evaluate(String expression) {
    Map<String, String> reply =
        call("Runtime.evaluate", Map.of("expression", expression, "userGesture", true));
    assertThat(reply).as(expression).doesNotContainKey("/result/exceptionDetails/text");
    return reply.get("/result/result/value");
  }

  /** Waits until an element is visible and shows these texts, and returns all its text. */
  public String awaitText(String selector, String... expected) {
    String script = "(e => e?.checkVisibility() ? e.value || e.innerText : undefined)("
        + element(selector) + ")";
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(evaluate(script)).as("%s %s", selector, errors).contains(expected));
    return evaluate(script);
  }

  /** Waits until a button is visible and enabled, and clicks it. */
  public void click(String selector) {
    String script =
        "(e => e?.checkVisibility() && !e.disabled && !e.click())(" + element(selector) + ")";
    await(selector).atMost(SOON).until(() -> "true".equals(evaluate(script)));
  }

  /** Follows the link to a view of the admin page. */
  public void show(String view) {
    click("nav [href='?view=" + view + "']");
  }

  /** Presses and releases the Enter key on an element. */
  public void pressEnter(String selector) {
    awaitText(selector, "");
    evaluate(element(selector) + ".focus()");
    for (String type : List.of("keyDown", "keyUp")) {
      call(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", "Enter", "windowsVirtualKeyCode", 13, "text", "\r"));
    }
  }

  /** Replaces the content of a field. */
  public void type(String selector, String text) {
    awaitText(selector, "");
    evaluate(element(selector) + ".focus(); document.activeElement.select()");
    call("Input.insertText", Map.of("text", text));
  }

  private static String element(String selector) {
    return "document.querySelector(" + Json.of(selector) + ")";
  }

  public void screenshot(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(
        file,
        Base64.getDecoder().decode(call("Page.captureScreenshot", Map.of()).get("/result/data")));
  }

  /** The uncaught exceptions of the page. */
  public List<String> errors() {
    return errors;
  }

  Map<String, String> call(String method, Map<String, Object> parameters) {
    Map<String, String> reply =
        send(method, parameters).orTimeout(SOON.toSeconds(), TimeUnit.SECONDS).join();
    assertThat(reply).as(method).doesNotContainKey("/error/message");
    return reply;
  }

  private synchronized CompletableFuture<Map<String, String>> send(
      String method, Map<String, Object> parameters) {
    CompletableFuture<Map<String, String>> reply = new CompletableFuture<>();
    lastId++;
    replies.put(Integer.toString(lastId), reply);
    socket
        .sendText(
            Json.of(
                Map.of("id", lastId, "sessionId", session, "method", method, "params", parameters)),
            true)
        .join();
    return reply;
  }

  @Override
  public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
    received.append(part);
    if (last) {
      handle(scalarsByPath(received.toString()));
      received.setLength(0);
    }
    return WebSocket.Listener.super.onText(from, part, last);
  }

  private void handle(Map<String, String> message) {
    switch (message.getOrDefault("/method", "reply")) {
      case "reply" -> replies.remove(message.get("/id")).complete(message);
      case "Runtime.exceptionThrown" -> errors.add(message.toString());
      case "Page.javascriptDialogOpening" -> {
        var _ = send("Page.handleJavaScriptDialog", Map.of("accept", true));
      }
      default -> {}
    }
  }

  private static Map<String, String> scalarsByPath(String json) {
    Map<String, String> scalars = new HashMap<>();
    try (JsonParser in = new JsonFactory().createParser(json)) {
      while (in.nextToken() != null) {
        if (in.currentToken().isScalarValue()) {
          scalars.put(in.getParsingContext().pathAsPointer().toString(), in.getText());
        }
      }
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
    return scalars;
  }

  @Override
  public void close() {
    process.killWithDescendants();
  }
}
