package io.windlass.features.leaderboard.keyrules;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RetiredCommand;
import java.util.List;

/** The step of format 3 that removed members which were copied to another partition. */
@Message(value = 0x0267, format = 3)
public record ReleaseMembers(int tenant, String key, List<ReplaceMembers.Member> copied)
        implements KeyCommand, RetiredCommand<Leaderboards> {}
