package io.supervised.event;

/**
 * A discarded state, which no later activation of the child will restore.
 *
 * @param name the child's name
 * @param bean the name of its bean
 * @param state the result of {@link io.supervised.Stateful#snapshot}; for a bean with
 *     {@link io.supervised.Keep}, a {@code Map<String, Object>} from field names to values
 * @param version the {@code stateVersion} of the bean that saved it
 */
public record StateEvent(String name, String bean, Object state, int version) {}
