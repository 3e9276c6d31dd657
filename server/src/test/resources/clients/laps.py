"""Reports decimal scores and searches a list through a client of the complete description."""
import sys

from openapi_client import ApiClient, Configuration, LeaderboardApi
from openapi_client.models import PostLeaderboardScoresRequest, PostLeaderboardsRequest

boards = LeaderboardApi(ApiClient(Configuration(host=sys.argv[1])))
for track in ("monza", "spa"):
    boards.post_leaderboards(PostLeaderboardsRequest(id=track, decimals=3))
for delta in (0.1, 0.2):
    boards.post_leaderboard_scores("monza", PostLeaderboardScoresRequest(user="u1", delta=delta))
print(boards.get_leaderboard("monza").entries[0].score)
print(*(board.id for board in boards.get_leaderboards(search="mon").leaderboards))
