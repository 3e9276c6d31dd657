package io.windlass.features.queue;

import io.windlass.features.queue.compaction.Compact;
import io.windlass.features.queue.compaction.Compacted;
import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.AcknowledgeBound;
import io.windlass.features.queue.groups.Acknowledged;
import io.windlass.features.queue.groups.Assign;
import io.windlass.features.queue.groups.Assigned;
import io.windlass.features.queue.groups.Beat;
import io.windlass.features.queue.groups.DeleteLetters;
import io.windlass.features.queue.groups.EndJoining;
import io.windlass.features.queue.groups.Extend;
import io.windlass.features.queue.groups.Extended;
import io.windlass.features.queue.groups.ForgetLetters;
import io.windlass.features.queue.groups.ForgetOffsets;
import io.windlass.features.queue.groups.GroupRemoved;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.groups.Joined;
import io.windlass.features.queue.groups.JoiningEnded;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.Left;
import io.windlass.features.queue.groups.LettersForgotten;
import io.windlass.features.queue.groups.MemberReplaced;
import io.windlass.features.queue.groups.OffsetsForgotten;
import io.windlass.features.queue.groups.OffsetsSet;
import io.windlass.features.queue.groups.OpenRoster;
import io.windlass.features.queue.groups.Redrive;
import io.windlass.features.queue.groups.Redriven;
import io.windlass.features.queue.groups.RemoveGroup;
import io.windlass.features.queue.groups.ReserveMemberId;
import io.windlass.features.queue.groups.ReviseQueue;
import io.windlass.features.queue.groups.Seen;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.groups.StoreAssignment;
import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.legacy.Buried;
import io.windlass.features.queue.legacy.Bury;
import io.windlass.features.queue.legacy.KeysNoted;
import io.windlass.features.queue.legacy.Lease;
import io.windlass.features.queue.legacy.NoteKeys;
import io.windlass.features.queue.legacy.Taken;
import io.windlass.features.queue.outbox.OutboxCommand;
import io.windlass.features.queue.outbox.OutboxEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.AddLogs;
import io.windlass.features.queue.topics.AppendFragment;
import io.windlass.features.queue.topics.ArchiveSentIds;
import io.windlass.features.queue.topics.BeginIncarnation;
import io.windlass.features.queue.topics.ClaimMessageIds;
import io.windlass.features.queue.topics.ConfigureTopic;
import io.windlass.features.queue.topics.ConfirmCopies;
import io.windlass.features.queue.topics.CopiesConfirmed;
import io.windlass.features.queue.topics.CopyRanges;
import io.windlass.features.queue.topics.CopyTopics;
import io.windlass.features.queue.topics.DeleteMessages;
import io.windlass.features.queue.topics.Deliver;
import io.windlass.features.queue.topics.Delivered;
import io.windlass.features.queue.topics.EndEpoch;
import io.windlass.features.queue.topics.ForgetFragments;
import io.windlass.features.queue.topics.ForgetProducers;
import io.windlass.features.queue.topics.ForgetSentIds;
import io.windlass.features.queue.topics.IdsTurned;
import io.windlass.features.queue.topics.IndexStored;
import io.windlass.features.queue.topics.MessagesDeleted;
import io.windlass.features.queue.topics.NumberProducer;
import io.windlass.features.queue.topics.OrphansRemoved;
import io.windlass.features.queue.topics.PartitionEmptied;
import io.windlass.features.queue.topics.ProducerNumbered;
import io.windlass.features.queue.topics.ProducersForgotten;
import io.windlass.features.queue.topics.PutTopic;
import io.windlass.features.queue.topics.RemoveOrphans;
import io.windlass.features.queue.topics.RemoveTopic;
import io.windlass.features.queue.topics.Send;
import io.windlass.features.queue.topics.Sent;
import io.windlass.features.queue.topics.SentIdsForgotten;
import io.windlass.features.queue.topics.SkipOffsets;
import io.windlass.features.queue.topics.StoreIndex;
import io.windlass.features.queue.topics.StoredTrimmed;
import io.windlass.features.queue.topics.TopicConfigured;
import io.windlass.features.queue.topics.TopicPut;
import io.windlass.features.queue.topics.TopicRemoved;
import io.windlass.features.queue.topics.TopicsCopied;
import io.windlass.features.queue.topics.Trim;
import io.windlass.features.queue.topics.TrimStored;
import io.windlass.features.queue.topics.Trimmed;
import io.windlass.features.queue.topics.TurnIds;
import io.windlass.features.queue.transactions.CoordinatorCommand;
import io.windlass.features.queue.transactions.CoordinatorEvent;
import io.windlass.features.queue.transactions.EvictProducers;
import io.windlass.features.queue.transactions.ParticipantCommand;
import io.windlass.features.queue.transactions.ParticipantEvent;
import io.windlass.features.queue.workers.BeginFormat6;
import io.windlass.features.queue.workers.Claim;
import io.windlass.features.queue.workers.ConvertSpans;
import io.windlass.features.queue.workers.EndLeases;
import io.windlass.features.queue.workers.ExpireMessages;
import io.windlass.features.queue.workers.LeaseOffsets;
import io.windlass.features.queue.workers.OpenByKey;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import java.util.List;

/** The commands and events of the queue. */
final class QueueMessages {
    static final List<MessageType<Command<Topics>>> COMMANDS = MessageTypes.of(
            PutTopic.class,
            RemoveTopic.class,
            Send.class,
            Trim.class,
            Deliver.class,
            ForgetSentIds.class,
            Join.class,
            Assign.class,
            Beat.class,
            Leave.class,
            EndJoining.class,
            SetOffsets.class,
            RemoveGroup.class,
            NumberProducer.class,
            ForgetProducers.class,
            Take.class,
            Lease.class,
            DeleteLetters.class,
            ReviseQueue.class,
            BeginFormat6.class,
            ClaimMessageIds.class,
            Acknowledge.class,
            Bury.class,
            Redrive.class,
            ForgetLetters.class,
            RemoveOrphans.class,
            StoreIndex.class,
            TrimStored.class,
            TurnIds.class,
            ConfigureTopic.class,
            DeleteMessages.class,
            ForgetOffsets.class,
            AcknowledgeBound.class,
            Extend.class,
            NoteKeys.class,
            Claim.class,
            LeaseOffsets.class,
            EndLeases.class,
            ExpireMessages.class,
            ConvertSpans.class,
            OpenByKey.class,
            CopyTopics.class,
            ConfirmCopies.class,
            AddLogs.class,
            CopyRanges.class,
            Compact.class,
            AppendFragment.class,
            ForgetFragments.class,
            ArchiveSentIds.class,
            OpenRoster.class,
            ReserveMemberId.class,
            StoreAssignment.class,
            EvictProducers.class,
            CoordinatorCommand.class,
            ParticipantCommand.class,
            OutboxCommand.class,
            BeginIncarnation.class,
            SkipOffsets.class,
            EndEpoch.class);
    static final List<MessageType<Event<Topics>>> EVENTS = MessageTypes.of(
            TopicPut.class,
            TopicRemoved.class,
            Sent.class,
            Trimmed.class,
            Delivered.class,
            SentIdsForgotten.class,
            Joined.class,
            Assigned.class,
            Seen.class,
            Left.class,
            JoiningEnded.class,
            OffsetsSet.class,
            GroupRemoved.class,
            ProducerNumbered.class,
            ProducersForgotten.class,
            Taken.class,
            Lease.Leased.class,
            DeleteLetters.LettersDeleted.class,
            ReviseQueue.QueueRevised.class,
            BeginFormat6.Format6Begun.class,
            ClaimMessageIds.MessageIdsClaimed.class,
            Acknowledged.class,
            Buried.class,
            Redriven.class,
            LettersForgotten.class,
            OrphansRemoved.class,
            IndexStored.class,
            StoredTrimmed.class,
            IdsTurned.class,
            TopicConfigured.class,
            MessagesDeleted.class,
            PartitionEmptied.class,
            OffsetsForgotten.class,
            Extended.class,
            KeysNoted.class,
            LeaseOffsets.OffsetsLeased.class,
            EndLeases.LeasesEnded.class,
            ExpireMessages.MessagesExpired.class,
            ConvertSpans.SpansConverted.class,
            OpenByKey.OpenedByKey.class,
            MemberReplaced.class,
            TopicsCopied.class,
            CopiesConfirmed.class,
            AddLogs.LogsAdded.class,
            CopyRanges.RangesCopied.class,
            Compacted.class,
            AppendFragment.FragmentAppended.class,
            ForgetFragments.FragmentsForgotten.class,
            ArchiveSentIds.SentIdsArchived.class,
            OpenRoster.RosterOpened.class,
            ReserveMemberId.MemberIdReserved.class,
            StoreAssignment.AssignmentStored.class,
            EvictProducers.ProducersEvicted.class,
            EvictProducers.ProducersArchived.class,
            CoordinatorEvent.class,
            ParticipantEvent.class,
            OutboxEvent.class,
            BeginIncarnation.IncarnationBegun.class,
            SkipOffsets.OffsetsSkipped.class,
            EndEpoch.EpochEnded.class);

    private QueueMessages() {}
}
