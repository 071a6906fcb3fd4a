--------------------------------- MODULE Story ----------------------------------
(* Given first steps, then any ballot steps. Node 3 votes for x in slot 2, and is the only one. The
   stop sign is chosen in slot 1, and the voters 3, 4 and 5 of the next epoch learn it. Nodes 4 and 5
   may now choose another decree in slot 2. If node 3 leads after that, it has both votes to choose
   from. Without rule M1, that of the old epoch has the higher ballot. *)
EXTENDS Models

VARIABLE step

StoryEpochs == <<Majorities({1, 2, 3}), Majorities({3, 4, 5})>>
StoryEpoch  == IF Bug("M1") THEN <<2, 1, 1, 2>> ELSE <<1, 1, 2, 2>>
StoryOwner  == IF Bug("M1") THEN <<4, 3, 1, 3>> ELSE <<3, 1, 4, 3>>
OldBallot(n) == CHOOSE b \in Ballots : Owner[b] = n /\ Epoch[b] = 1
x            == CHOOSE command \in Commands : TRUE

GivenStep ==
  \/ step = 0  /\ Campaign(3, OldBallot(3))
  \/ step = 1  /\ OnPrepare(2, OldBallot(3))
  \/ step = 2  /\ Lead(3, OldBallot(3), {2, 3}, Noop)
  \/ step = 3  /\ Propose(3, 2, x)
  \/ step = 4  /\ Campaign(1, OldBallot(1))
  \/ step = 5  /\ OnPrepare(2, OldBallot(1))
  \/ step = 6  /\ Lead(1, OldBallot(1), {1, 2}, Stop)
  \/ step = 7  /\ Vote(2, 1, OldBallot(1))
  \/ step = 8  /\ LearnByVotes(1, 1)
  \/ step \in 9..12 /\ LearnFromPeer(step - 7, 1, Stop)           \* nodes 2 to 5

StoryNext ==
  IF IsPromiseDue THEN PromiseStep /\ UNCHANGED step
  ELSE IF step <= 12 THEN GivenStep /\ step' = step + 1
  ELSE BallotStep /\ UNCHANGED step

StorySpec == Init /\ step = 0 /\ [][StoryNext]_<<vars, step>>
=================================================================================
