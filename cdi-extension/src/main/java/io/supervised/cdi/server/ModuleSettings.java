package io.supervised.cdi.server;

import io.supervised.cdi.config.Settings;
import io.supervised.engine.base.reflect.Reflection;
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

  /** The keys by module, except those that would make no difference, and those of a module with a node of its own. */
  @SuppressWarnings("ReferenceEquality")
  static Map<String, Set<String>> ignored(ClassLoader application, List<EarModule> modules) {
    Map<String, Set<String>> ignored = new TreeMap<>();
    Set<String> seen = new HashSet<>();
    // Payara starts the extension with the loader of one WAR, whose files it does not read.
    boolean ofWar =
        modules.stream().anyMatch(module -> module.web() && module.loader() == application);
    ClassLoader ear = ofWar ? ModuleSettings.class.getClassLoader() : application;
    // A WAR also sees the files of the EJB jars.
    for (EarModule module : modules.stream()
        .filter(ModuleSettings::sharesNode)
        .sorted(Comparator.comparing(EarModule::web))
        .toList()) {
      try {
        Set<Map.Entry<Object, Object>> shared = new HashSet<>();
        for (URL file : Collections.list(ear.getResources(FILE))) {
          seen.add(file.toString());
          shared.addAll(read(file).entrySet());
        }
        for (URL file : Collections.list(module.loader().getResources(FILE))) {
          if (seen.add(file.toString())) {
            for (String key : differing(read(file), shared, application)) {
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

  private static boolean sharesNode(EarModule module) {
    return Reflection.findClass(ModuleSettings.class.getName(), module.loader())
        .filter(copy -> copy != ModuleSettings.class)
        .isEmpty();
  }

  /** A system property or a variable would override the file of a plain WAR too. */
  private static List<String> differing(
      Properties own, Set<Map.Entry<Object, Object>> shared, ClassLoader application) {
    Settings node = Settings.of(application);
    return own.stringPropertyNames().stream()
        .filter(KEY.asMatchPredicate())
        .filter(key -> !shared.contains(Map.<Object, Object>entry(key, own.getProperty(key))))
        .filter(key -> !node.value(key).equals(Optional.of(own.getProperty(key))))
        .filter(key -> Settings.ofSystem().value(key).isEmpty())
        .toList();
  }

  private static Properties read(URL file) throws IOException {
    Properties settings = new Properties();
    URLConnection connection = file.openConnection();
    connection.setUseCaches(false); // a cached jar would stay open after the undeployment
    try (InputStream in = connection.getInputStream()) {
      settings.load(in);
    }
    return settings;
  }
}
