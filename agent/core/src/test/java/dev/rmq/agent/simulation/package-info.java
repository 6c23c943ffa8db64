/**
 * A deterministic simulation of one broker group, in which the production state machines run.
 *
 * <p>A seed gives a {@code Schedule}: a topology and a sequence of {@code Fault}s. A {@code Run}
 * applies it to a {@code Cluster}, and checks each {@code Rule}. {@code Seeds} describes how to
 * replay a failure, and how to run more seeds.
 *
 * <p>The servers follow RocketMQ's classes of the same names, with the timers that rmq renders. The
 * model leaves out disk failures, the epoch file, DNS, TLS, consumer offsets, and the loss of the
 * controllers' data.
 */
package dev.rmq.agent.simulation;
