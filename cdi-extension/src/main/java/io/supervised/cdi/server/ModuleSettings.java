package io.supervised.cdi.server;

import io.supervised.cdi.config.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the settings in an EAR's modules that its node does not see. Reads the files, because Payara has no configuration for such a module. */
final class ModuleSettings {

  private static final String FILE = "META-INF/microprofile-config.properties";

  /** A byte-order mark or a profile may precede the prefix. */
  private static final Pattern KEY = Pattern.compile("\\P{ASCII}*(%[^.]+\\.)?supervised\\..+");

  private ModuleSettings() {}

  /** The keys by module, except those for which the node has the same value. */
  static Map<String, Set<String>> ignored(ClassLoader application, List<EarModule> modules) {
    Map<String, Set<String>> ignored = new TreeMap<>();
    Set<String> seen = new HashSet<>();
    // Payara starts the extension with the loader of one WAR, whose files it does not read.
    boolean ofWar =
        modules.stream().anyMatch(module -> module.web() && module.loader() == application);
    ClassLoader ear = ofWar ? ModuleSettings.class.getClassLoader() : application;
    // A WAR also sees the files of the EJB jars.
    for (EarModule module :
        modules.stream().sorted(Comparator.comparing(EarModule::web)).toList()) {
      try {
        Collections.list(ear.getResources(FILE)).forEach(file -> seen.add(file.toString()));
        for (URL file : Collections.list(module.loader().getResources(FILE))) {
          if (seen.add(file.toString())) {
            for (String key : differing(file, application)) {
              ignored.computeIfAbsent(module.name(), name -> new TreeSet<>()).add(key);
            }
          }
        }
      } catch (IOException | RuntimeException unreadable) {
        ServerLog.LOG.settingsUnreadable(module.name(), unreadable);
      }
    }
    return ignored;
  }

  private static List<String> differing(URL file, ClassLoader application) throws IOException {
    Properties own = new Properties();
    URLConnection connection = file.openConnection();
    connection.setUseCaches(false); // a cached jar would stay open after the undeployment
    try (InputStream in = connection.getInputStream()) {
      own.load(in);
    }
    Settings node = Settings.of(application);
    return own.stringPropertyNames().stream()
        .filter(KEY.asMatchPredicate())
        .filter(key -> !node.value(key).equals(Optional.of(own.getProperty(key))))
        .toList();
  }
}
