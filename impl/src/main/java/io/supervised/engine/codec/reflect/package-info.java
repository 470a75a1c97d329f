/** Inspects the application's classes and objects: their fields, constructors and signatures, and the JDK types among them. */
@NullMarked
package io.supervised.engine.codec.reflect;

import org.jspecify.annotations.NullMarked;
