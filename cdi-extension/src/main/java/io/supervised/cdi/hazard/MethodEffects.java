package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.Route.Sighting;
import java.util.List;
import java.util.Set;

/**
 * What a method, and all that it calls, can do to the objects within its arguments. Immutable.
 *
 * @param parameters the route to each argument
 * @param sightings the classes for which this holds. An object of another class can bring further code.
 */
public record MethodEffects(List<Route> parameters, Set<Sighting> sightings) {}
