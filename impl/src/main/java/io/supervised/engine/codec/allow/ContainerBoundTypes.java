package io.supervised.engine.codec.allow;

import static io.supervised.engine.codec.log.CodecMessages.MESSAGES;

import io.supervised.SerializationException;
import java.util.regex.Pattern;

/** Recognizes classes that cannot work on another node even if allowed: lazy JPA collections and generated proxies. */
public final class ContainerBoundTypes {

  private static final Pattern NAMES = Pattern.compile(
      "org\\.(hibernate|eclipse\\.persistence|apache\\.openjpa|datanucleus)\\..*|.*(\\$\\$|_\\$|\\$HibernateProxy).*");

  private ContainerBoundTypes() {}

  /** Creates the exception for a class that is not allowed, with the remedy that applies to it. */
  public static SerializationException refused(String typeName, String path) {
    return NAMES.matcher(typeName).matches()
        ? MESSAGES.containerBound(typeName, path)
        : MESSAGES.notAllowed(typeName, path);
  }
}
