package io.supervised.job;

import io.supervised.ChildContext;
import io.supervised.Supervisor;
import io.supervised.spi.ChildActivation;
import java.util.concurrent.Semaphore;

/**
 * What the parts of one activation of a {@link JobWorker} share.
 *
 * @param alert makes its loop tick soon
 * @param trial is held by the one job on this node that is suspected of killing nodes, and has not outlasted its probation
 */
record WorkerContext(
    ChildContext self,
    ChildActivation activation,
    Supervisor supervisor,
    LocalQueues local,
    Runnable alert,
    Semaphore trial) {}
