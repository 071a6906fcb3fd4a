--------------------------------- MODULE Models ---------------------------------
(* What the configurations next to this file choose from. *)
EXTENDS MultiPaxos

(* Owner *)
TwoBallots   == <<1, 2>>         \* one of node 1, and a higher one of node 2
ThreeBallots == <<1, 2, 3>>
TwoAgain     == <<1, 2, 2>>
FourJoins    == <<1, 2, 4>>

(* Epoch *)
TwoThenOne   == <<1, 1, 2>>
OneThenTwo   == <<1, 2, 2>>
OneInEach    == [b \in Ballots |-> b]

(* Epochs *)
Moves        == <<Majorities({1, 2, 3}), Majorities({3, 4})>>
Shrinks      == <<Majorities({1, 2, 3}), Majorities({2, 3})>>
Grows        == <<Majorities({1}), Majorities({1, 2, 3})>>
Replaces     == <<Majorities({1, 2}), Majorities({2, 3})>>
JoinsFirst   == <<Majorities({1, 2})>> \o Replaces
Weighted     == <<[weight |-> <<2, 1, 1>>, prepare |-> 3, accept |-> 2, witnesses |-> {3}],
                  [Majorities({2, 3}) EXCEPT !.prepare = 1, !.witnesses = {3}]>>

(* FirstOwn *)
AnyDecree    == Decrees
NoNoop       == Decrees \ {Noop}
OnlyNoop     == {Noop}

Alike        == Permutations(Nodes \ {1, 2})      \* nodes that never lead

---------------------------------------------------------------------------------
(* Subsets of the behaviours of Spec, for clusters that would have too many states. *)

(* A promise is sent before anything else happens. The candidate may still use it late, or never. *)
IsPromiseDue == \E n \in Nodes : LET b == disk[n].promised IN
  b > 0 /\ Prepares(Owner[b], b) /\ ENABLED SayPromise(n, b, PrefixAt(n))

(* No node learns anything, so every leader recovers every slot. *)
BallotSpec == Init /\ [][IF IsPromiseDue THEN PromiseStep ELSE BallotStep]_vars

(* Nodes learn nothing but a stop sign in slot 1. Crashes and snapshots begin when one node has. *)
LearnSign(n) ==
  /\ \/ LearnByVotes(n, 1)
     \/ \E b \in Ballots : LearnByWatermark(n, 1, b)
     \/ LearnFromPeer(n, 1, Stop)
  /\ known'[n][1] = Stop

SignStep == BallotStep \/ (\E n \in Nodes : LearnSign(n)) \/ (Stop \in given[1] /\ DiskStep)
SignSpec == Init /\ [][IF IsPromiseDue THEN PromiseStep ELSE SignStep]_vars

(* An action constraint. A node promises a ballot without a vote only while its candidate waits. *)
NoLatePrepares == \A n \in Nodes : LET b == disk'[n].promised IN
  b # disk[n].promised /\ voted' = voted => role'[Owner[b]].ballot = b /\ ~role'[Owner[b]].leads

(* Must not hold: a configuration in which the last ballot chooses nothing is restricted too much. *)
LastBallotIsIdle == \A s \in Slots : ~IsChosenIn(s, Len(Owner))
=================================================================================
