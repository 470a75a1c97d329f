package org.jboss.modules;

/** Has the name of WildFly's class loader, without the server behind it. */
public final class ModuleClassLoader extends ClassLoader {}
