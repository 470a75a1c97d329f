package io.supervised.job.core;

import io.supervised.job.rows.Input;
import io.supervised.job.rows.Output;

/**
 * The keys of a queue's rows, which are a stored format; see docs/internals/formats.md. A number takes eight characters of seven
 * bits, so the keys sort by it. The number of a job, a batch, a list of callbacks or a page is a {@linkplain Header#stamp stamp}.
 */
final class Keys {

  /** A failed attempt by its job and its stamp. */
  static final String ATTEMPT = "a";

  /** A batch by its id. */
  static final String BATCH = "b";

  /** A callback by its list and its stamp. */
  static final String CALLBACK = "c";

  /** The id of a command that was carried out. */
  static final String COMMAND = "d";

  /** A job that waits without a permit, by the time at which it expires unless it has started. */
  static final String DEADLINE = "e";

  /** A failed job by its cause and time. */
  static final String BY_CAUSE = "f";

  /** The page of a value by the time at which it is garbage. */
  static final String GARBAGE = "g";

  static final String HEADER = "h";

  /** The input of a job by its number. */
  static final String INPUT = "i";

  /** The number of a job by its id. */
  static final String ID = "j";

  /** The cancellation or deletion of a batch, by its number, while that is in progress. */
  static final String SWEEP = "k";

  /** A job that can be granted, by its priority, key and time. The jobs of one priority and key are a <i>lane</i>. */
  static final String LANE = "l";

  /** The number of a job by the number of its batch and its index. */
  static final String MEMBER = "m";

  /** A worker by the incarnation of its node. */
  static final String WORKER = "n";

  /** A list of callbacks that is due. */
  static final String OUTGOING = "o";

  /** A permit by the number of its job. */
  static final String PERMIT = "p";

  /** An unfinished job by its key and its place in the {@linkplain Chains chain} of that key. */
  static final String CHAIN = "q";

  /** A job by its number. */
  static final String JOB = "r";

  /** The number of failed jobs by their cause. */
  static final String CAUSE = "u";

  /** A job by its status and time. */
  static final String STATUS = "x";

  /** The id of a command by its time. */
  static final String COMMAND_TIME = "y";

  /** The id of a batch by the time from which its retention counts. */
  static final String BATCH_END = "z";

  static final byte[] NO_VALUE = {};
  static final int DIGITS = 8;

  private Keys() {}

  static String of(String prefix, long number) {
    char[] digits = new char[DIGITS];
    for (int at = 0; at < DIGITS; at++) {
      digits[at] = (char) ((number >>> (7 * (DIGITS - 1 - at))) & 0x7F);
    }
    return prefix + new String(digits);
  }

  static String of(String prefix, long first, long second) {
    return of(of(prefix, first), second);
  }

  static long numberAt(String key, int start) {
    long number = 0;
    for (int at = start; at < start + DIGITS; at++) {
      number = (number << 7) | key.charAt(at);
    }
    return number;
  }

  /** The number with which a key ends. That is its job for a key of a lane or a status. */
  static long lastNumberIn(String key) {
    return numberAt(key, key.length() - DIGITS);
  }

  /** The first key after all that have a prefix. */
  static String endOf(String prefix) {
    int last = prefix.length() - 1;
    return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
  }

  static String ofStatus(Status status) {
    return STATUS + status.code;
  }

  static String ofStatus(JobRow job) {
    return inOrder(ofStatus(job.status), job);
  }

  static long timeOfStatus(String key) {
    return numberAt(key, 2);
  }

  static String ofPriority(int priority) {
    return LANE + priority;
  }

  static String inLane(JobRow job) {
    return inOrder(ofPriority(job.priority) + job.key + "/", job);
  }

  /** The key of the job whose place in a lane this is. */
  static String keyIn(String place) {
    return place.substring(2, place.indexOf('/'));
  }

  static String endOfLane(String place) {
    return endOf(place.substring(0, place.indexOf('/') + 1));
  }

  static String ofChain(String key) {
    return CHAIN + key + "/";
  }

  static String inChain(JobRow job) {
    return of(ofChain(job.key), job.link, job.number);
  }

  static String ofDeadline(JobRow job) {
    return of(DEADLINE, job.since + job.lifetime, job.number);
  }

  static String ofCause(JobRow job) {
    return inOrder(of(BY_CAUSE, job.cause), job);
  }

  /** Most jobs have waited since their creation, and so need one number. */
  private static String inOrder(String prefix, JobRow job) {
    return job.since == job.number ? of(prefix, job.number) : of(prefix, job.since, job.number);
  }

  /** The key of the row that has the number of a job. */
  static String ofId(JobRow job) {
    return ofId(job.subject, job.batch);
  }

  static String ofId(Subject job, long batch) {
    return job.isInBatch() ? of(MEMBER, batch, job.index()) : ID + job.id();
  }

  static byte[] encode(long number) {
    return new Output().number(number).toBytes();
  }

  static long decode(byte[] number) {
    return new Input(number).number();
  }
}
