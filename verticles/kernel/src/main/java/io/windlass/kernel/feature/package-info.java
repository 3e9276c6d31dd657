/**
 * The API for building a system. A feature is a package that declares its tables, messages and
 * endpoints in terms of commands, events, questions and surveys.
 *
 * <pre>
 *   Command --decide(state, moment)--> Outcome --+-- Event --evolve(state)--> rows
 *   (intent)                                     |     \--answer(state)-----> Answer
 *                                                +-- Answer, or an earlier event to answer from
 *   Question --ask(committed state)--> Finding
 *   Survey   --part(frozen cut) for each partition, join--> Answer
 * </pre>
 *
 * <p>Rules read rows by key, the moment they are given and nothing else: no clock, no randomness,
 * no floating point for money, no iteration over hash maps ({@code Map.of} is salted for each
 * process), no locale.
 *
 * <p>Every system implements {@link Feature}, and one optional interface for each further thing that it does:
 *
 * <pre>
 *   state       GenesisFeature        first commands of a partition
 *               SharingFeature        tables that edges and other partitions read
 *               ArchivingFeature      finished rows that leave memory
 *               ComputingFeature      events that carry their results
 *               EvictingFeature       idle rows that go when memory is short
 *               HoldingFeature        the holders of its memory, such as topics
 *               CommittedViewFeature  rules that read views of committed rows
 *               WaitingFeature        commands that wait for a passing state
 *   log         FastReplayFeature     replay without decoding
 *               LogReadingFeature     data that stays in the log
 *               JobFeature            long work on old events
 *               RestoreAwareFeature   ids that a restore must not repeat
 *               CausalFeature         causes that a restore must keep
 *               RevokingFeature       revocations that a restore must repeat
 *   partitions  SplittableFeature     rules for a split
 *               ChannelFeature        messages to other partitions (in kernel.channel)
 *               RunFeature            such messages in runs (in kernel.channel)
 *               ErrandFeature         the exchanges that are older than channels
 *   output      ScheduledFeature      commands that become due
 *               EffectFeature         calls to external services
 *               PublishingFeature     events for webhooks and streams
 *               ExportedFeature       events for Kafka
 *               FinalFileFeature      reports of final results
 *   clients     BatchFeature          plans and keys of batches
 *               RetriedFeature        facts about retries with an Idempotency-Key
 *               PageFeature           plain HTTP
 *               PackedFeature         the binary port
 *               RespFeature           the Redis port
 *               BrokerFeature         the Kafka port
 *               SignalFeature         input that is not logged
 *               UserDataFeature       export and erasure of an end user's data
 *               DocumentedFeature     glossary and error codes
 * </pre>
 *
 * <p>The parts of a feature are in these packages:
 *
 * <pre>
 *   kernel.rule       Command, Event, Outcome, Moment, CommandId
 *   kernel.query      Question, Finding, Survey, Watcher, LoggedEvents
 *   kernel.endpoint   Endpoint, Verb, Route, Request, Access
 *   kernel.protocol   Page (plain HTTP), RespCommand (Redis), Broker (Kafka), PackedKind
 *   kernel.packed     many commands without an object for each
 * </pre>
 */
package io.windlass.kernel.feature;
