package io.supervised.engine.node.options;

/**
 * A configured setting. The components are the JSON members of {@code /api/settings}.
 *
 * @param value the value as given; never reveals a secret
 * @param source the file or other source that defines it
 */
public record Setting(String key, String value, String source) {}
