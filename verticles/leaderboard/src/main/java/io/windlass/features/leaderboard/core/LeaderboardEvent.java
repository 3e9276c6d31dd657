package io.windlass.features.leaderboard.core;

import io.windlass.kernel.rule.Event;

/** The events of leaderboards. Numbers 0x0281 to 0x02FF, never reused. */
public sealed interface LeaderboardEvent extends Event<Leaderboards>
        permits LeaderboardOpened,
                LeaderboardClaimed,
                Scored,
                ScoresPut,
                MembersRemoved,
                MembersPurged,
                SeasonClosed,
                BoardEvent,
                PlayerCommand.ProfileSet,
                PlayerCommand.LateProfileSet,
                OptionsCommand.OptionsSet,
                OptionsCommand.MarksSet,
                PlayerCommand.PlayerRemoved,
                Remains.RemainsCleared,
                FreeLeaderboards.LeaderboardsFreed,
                DropEmptyKeys.EmptyKeysDropped,
                SeasonCommand.SeasonEvent,
                RangeCommand.RangesOpened,
                RangeCommand.ScoreCopied,
                PlayerCommand.LateRemovalNoted,
                PlayerCommand.RevocationsErased,
                WinnersCommand.WinnersEvent {}
