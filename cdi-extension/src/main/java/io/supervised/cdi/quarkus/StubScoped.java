package io.supervised.cdi.quarkus;

import jakarta.enterprise.context.NormalScope;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The scope of a supervised bean in Quarkus: its contextual instance is the stub, and only the node creates real instances. The bean thus
 * retains its types, qualifiers and decorators. The scope is normal, because Quarkus refuses dependency cycles in any other.
 */
@NormalScope
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface StubScoped {}
