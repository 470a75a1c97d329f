package io.supervised.cdi.server;

import jakarta.enterprise.inject.spi.CDI;
import java.util.List;
import java.util.Set;

/** Finds the modules of an EAR in Open Liberty. Throws as {@link ServerObject} does. */
final class LibertyModules {

  private LibertyModules() {}

  static boolean isServerOf(ClassLoader application) {
    return application.getClass().getName().startsWith("com.ibm.ws.classloading.");
  }

  static List<EarModule> current() {
    ServerObject runtime = new ServerObject(CDI.current()).field("cdiRuntime");
    return runtime
        .call("getCurrentDeployment")
        .call("getApplicationBDAs")
        .elements()
        .map(beans -> beans.call("getArchive"))
        .filter(archive -> hasType(archive, "WEB_MODULE") || hasType(archive, "EJB_MODULE"))
        .filter(archive -> hasType(archive.call("getApplication"), "EAR"))
        .map(archive -> module(runtime, archive))
        .toList();
  }

  private static boolean hasType(ServerObject archive, String type) {
    return archive.call("getType").as(Enum.class).name().equals(type);
  }

  private static EarModule module(ServerObject runtime, ServerObject archive) {
    boolean web = hasType(archive, "WEB_MODULE");
    Set<?> classes = archive.call("getClassNames").as(Set.class);
    ServerObject component = runtime
        .type("com.ibm.ws.cdi.liberty.JndiHelperComponentMetaData")
        .create(archive.call("getMetaData"));
    ServerObject threads = runtime
        .type("com.ibm.ws.threadContext.ComponentMetaDataAccessorImpl")
        .call("getComponentMetaDataAccessor");
    return new EarModule(
        archive.call("getJ2EEName").call("getModule").as(String.class),
        web,
        archive.call("getClassLoader").as(ClassLoader.class),
        type -> web || classes.contains(type.getName()),
        task -> {
          threads.call("beginContext", component);
          try {
            task.run();
          } finally {
            threads.call("endContext");
          }
        });
  }
}
