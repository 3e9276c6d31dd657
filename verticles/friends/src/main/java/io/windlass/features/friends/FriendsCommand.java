package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.record.RecordCommand;

/** The commands of users and friendships. Numbers 0x0401 to 0x047F, never reused. */
sealed interface FriendsCommand extends RecordCommand<Friends>
        permits PutUser,
                PutUser.PutOwnProfile,
                Befriend,
                Share,
                Relate,
                Relate.CopyLink,
                Unfriend,
                Unfriend.RemoveFriend,
                CopyFriendship,
                ConfirmFriendship,
                ForgetFriendship,
                EraseLocations,
                ForgetErasure,
                Expiry.CopyExpiries,
                Expiry.ExpireSharing,
                UserDeletion.UnfriendAll,
                UserDeletion.DeleteUser,
                UserDeletion.ForgetDeletion {}
