package io.supervised.engine.child.executor;

import java.util.concurrent.Executor;

/**
 * The managed executors of an application server, which run the code of children.
 *
 * @param name its name in the configuration
 * @param tasks runs finite tasks
 * @param loops runs work loops, which may last as long as their child
 */
public record ServerExecutor(String name, Executor tasks, Executor loops) {}
