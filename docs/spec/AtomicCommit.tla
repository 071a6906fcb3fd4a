---------------------------- MODULE AtomicCommit ----------------------------
(***************************************************************************)
(* One transaction of paxos-commit: its coordinator (Transaction), its     *)
(* resolvers (Recovery), and the lock and entries that they share          *)
(* (Verdicts). The cluster is linearizable, so each read or write is one   *)
(* step. Nobody has to take a step: a process that dies or is frozen just  *)
(* stops, for ever or for a while, and the lock may end at any time.       *)
(* Not modelled: read-only votes, one-phase commits and heuristics.        *)
(***************************************************************************)
EXTENDS TLC

CONSTANTS Databases, Resolvers, None, Bugs

Bug(name) == name \in Bugs
Symmetry == Permutations(Databases) \cup Permutations(Resolvers)

VARIABLES
  branch,    \* of each database: "working", "refused", "prepared", "committed" or "rolledBack"
  isHeld,    \* the coordinator's lock
  entry,     \* the decision, "none", "commit" or "abort", and what is known of each branch
  isKept,    \* whether the copy of a deleted commit exists
  isRestored,  \* whether the cluster is a restored one, which has another History
  write,     \* the coordinator's commit: "unsent", "sent", "recorded" or "refused"
  phase,     \* of the coordinator
  answer,    \* of each database to the coordinator's commit: "none", "done" or "missing"
  told,      \* the application: "nothing", "committed", "rolledBack", "unknown" or "heuristic"
  resolver   \* what each resolver has read in its pass, and its next step

store == <<isHeld, entry, isKept>>
coordinator == <<write, phase, answer, told>>
vars == <<branch, store, isRestored, coordinator, resolver>>

Entry(decision) == [decision |-> decision, part |-> [d \in Databases |-> "pending"]]
Idle == [next |-> "begin", db |-> None, listed |-> None, sawLock |-> TRUE]

Init ==
  /\ branch = [d \in Databases |-> "working"]
  /\ isHeld = TRUE /\ entry = Entry("none") /\ isKept = FALSE /\ isRestored = FALSE
  /\ write = "unsent" /\ phase = "voting" /\ told = "nothing"
  /\ answer = [d \in Databases |-> "none"]
  /\ resolver = [r \in Resolvers |-> Idle]

\* A compareAndSet from absent, under the coordinator's lock.
CanDecide == entry.decision = "none" /\ (isHeld \/ Bug("fence"))

\* A database ignores a commit or a rollback of a branch that is not prepared.
End(d, how) == branch' = [branch EXCEPT ![d] = IF @ = "prepared" THEN how ELSE @]

Noted(d, state) ==
  IF entry.decision = "commit" /\ entry.part[d] # "done"
  THEN [entry EXCEPT !.part[d] = state] ELSE entry

-----------------------------------------------------------------------------
\* The surroundings. A prepare may arrive at any time, also after a rollback.

Vote(d) ==
  /\ branch[d] = "working"
  /\ \E vote \in {"prepared", "refused"} : branch' = [branch EXCEPT ![d] = vote]
  /\ UNCHANGED <<store, coordinator, resolver>>

LockEnds == isHeld' = FALSE /\ UNCHANGED <<branch, entry, isKept, coordinator, resolver>>

CopyExpires == isKept' = FALSE /\ UNCHANGED <<branch, isHeld, entry, coordinator, resolver>>

\* From a backup in which the lock is held. The client ends its session when it meets that cluster.
Restore ==
  /\ ~isRestored /\ isRestored' = TRUE /\ isHeld' = TRUE /\ isKept' = FALSE
  /\ entry' \in {Entry("none"), Entry(IF write = "recorded" THEN "commit" ELSE entry.decision)}
  /\ UNCHANGED <<branch, coordinator, resolver>>

-----------------------------------------------------------------------------
\* The coordinator.

Enter(next, news) == phase' = next /\ told' = news /\ UNCHANGED <<branch, answer>>
Only(next, news) == Enter(next, news) /\ UNCHANGED <<store, write>>

\* Every database has voted yes, but a resolver may have rolled a branch back since.
SendCommit ==
  /\ phase = "voting" /\ \A d \in Databases : branch[d] \notin {"working", "refused"}
  /\ write' = "sent" /\ Enter("deciding", told) /\ UNCHANGED store

\* It applies at most once, but possibly after the coordinator has given up on it. It is sent
\* in the session that took the lock, so it never reaches a restored cluster.
CommitArrives ==
  /\ write = "sent" /\ (~isRestored \/ Bug("session"))
  /\ IF CanDecide THEN write' = "recorded" /\ entry' = Entry("commit")
                  ELSE write' = "refused" /\ UNCHANGED entry
  /\ UNCHANGED <<branch, isHeld, isKept, phase, answer, told>>

GiveUp == phase = "voting" /\ Only("rollingBack", "rolledBack")

HearReply ==
  /\ phase = "deciding"
  /\ \/ write = "recorded" /\ Only("committing", "committed")
     \/ write = "refused" /\ Only("rollingBack", "rolledBack")
     \/ Only("settling", told)

\* Without a reply, it races its own write with an abort, and else reads the winner.
Settle ==
  \/ /\ phase = "settling" /\ CanDecide /\ entry' = Entry("abort")
     /\ Enter("readingHistory", told) /\ UNCHANGED <<isHeld, isKept, write>>
  \/ /\ phase = "settling"
     /\ CASE entry.decision = "commit" -> Only("committing", "committed")
          [] entry.decision = "abort" -> Only("readingHistory", told)
          [] OTHER -> Only("readingCopy", told)
  \/ /\ phase = "readingCopy"
     /\ IF isKept THEN Only("committing", "committed")
        ELSE IF Bug("absent") THEN Only("rollingBack", "rolledBack")
        ELSE Only("gone", "unknown")
  \/ /\ phase = "readingHistory"
     /\ IF isRestored THEN Only("gone", "unknown") ELSE Only("rollingBack", "rolledBack")

\* An abort of the coordinator whose reply is lost or not awaited may arrive at any later time.
AbortArrives ==
  /\ phase \notin {"voting", "deciding"} /\ CanDecide /\ entry' = Entry("abort")
  /\ UNCHANGED <<branch, isHeld, isKept, coordinator>>

RollBack(d) == phase = "rollingBack" /\ End(d, "rolledBack") /\ UNCHANGED <<store, coordinator>>

Commit(d) ==
  /\ phase = "committing" /\ answer[d] = "none" /\ End(d, "committed")
  /\ answer' = [answer EXCEPT ![d] = IF branch[d] = "prepared" THEN "done" ELSE "missing"]
  /\ UNCHANGED <<store, write, phase, told>>

Hint(d) ==
  /\ answer[d] = "done" /\ entry' = Noted(d, "done")
  /\ UNCHANGED <<branch, isHeld, isKept, coordinator>>

\* A missing branch that no resolver has marked was ended by somebody else.
Wonder(d) ==
  /\ phase = "committing" /\ answer[d] = "missing" /\ ~isRestored
  /\ entry.decision # "none" /\ entry.part[d] = "pending"
  /\ Only("gone", "heuristic")

Delete ==
  /\ phase = "committing"
  /\ \A d \in Databases : answer[d] = "done" \/ Bug("early")
  /\ entry' = Entry("none") /\ Enter("gone", told) /\ UNCHANGED <<isHeld, isKept, write>>

Coordinate ==
  /\ \/ SendCommit \/ CommitArrives \/ GiveUp \/ HearReply \/ Settle \/ AbortArrives \/ Delete
     \/ \E d \in Databases : RollBack(d) \/ Commit(d) \/ Hint(d) \/ Wonder(d)
  /\ UNCHANGED resolver

-----------------------------------------------------------------------------
\* A resolver. A pass scans one database, and then finishes the branch or tidies the entry.

At(r, step) == resolver[r].next = step
Become(r, state) == resolver' = [resolver EXCEPT ![r] = state]
Go(r, step) == Become(r, [Idle EXCEPT !.next = step, !.db = resolver[r].db])

\* Reads the entry, before the scan. Only tidying uses the result.
List(r, d) ==
  /\ At(r, "begin") /\ entry.decision # "none"
  /\ Become(r, [Idle EXCEPT !.next = "scan", !.db = d, !.listed = entry])

Find(r, d) ==
  /\ At(r, "begin") /\ branch[d] = "prepared"
  /\ Become(r, [Idle EXCEPT !.next = "readLock", !.db = d])

ReadLock(r) ==
  /\ At(r, "readLock")
  /\ Become(r, [resolver[r] EXCEPT !.next = "readEntry", !.sawLock = isHeld])

ReadEntry(r) ==
  /\ At(r, "readEntry")
  /\ CASE entry.decision = "commit" -> Go(r, "mark")
       [] entry.decision = "abort" -> Go(r, "readHistory")
       [] OTHER -> Become(r, [resolver[r] EXCEPT !.next = "readCopy"])

ReadCopy(r) ==
  /\ At(r, "readCopy")
  /\ LET hasEnded == IF Bug("order") THEN ~isHeld ELSE ~resolver[r].sawLock
     IN  IF isKept THEN Go(r, "mark")
         ELSE IF hasEnded \/ Bug("overdue") THEN Go(r, "readHistory") ELSE Go(r, "abort")

\* A restored cluster may have lost a commit, so the last read before a rollback is this one.
ReadHistory(r) ==
  At(r, "readHistory") /\ (~isRestored \/ Bug("history")) /\ Go(r, "rollBack")

Scan(r) ==
  /\ At(r, "scan")
  /\ LET listed == resolver[r].listed
     IN  IF listed.decision = "abort" \/ \A d \in Databases : listed.part[d] = "done"
         THEN Become(r, [resolver[r] EXCEPT !.next = "close"])
         ELSE branch[resolver[r].db] # "prepared" /\ Go(r, "noteAbsent")

\* The switch lets a scan from before the decision count.
ScanEarly(r, d) ==
  /\ Bug("scan") /\ At(r, "begin") /\ branch[d] # "prepared"
  /\ Become(r, [Idle EXCEPT !.next = "noteAbsent", !.db = d])

Read(r) ==
  /\ \/ \E d \in Databases : List(r, d) \/ Find(r, d) \/ ScanEarly(r, d)
     \/ ReadLock(r) \/ ReadEntry(r) \/ ReadCopy(r) \/ ReadHistory(r) \/ Scan(r)
     \/ Become(r, Idle)  \* it fails, or has nothing to do
  /\ UNCHANGED <<branch, entry, isKept>>

\* It may call a branch overdue at any time.
Abort(r) ==
  /\ At(r, "abort") /\ CanDecide /\ entry' = Entry("abort")
  /\ Go(r, "readHistory") /\ UNCHANGED <<branch, isKept>>

Mark(r) ==
  /\ At(r, "mark") /\ entry' = IF Bug("mark") THEN entry ELSE Noted(resolver[r].db, "resolving")
  /\ Go(r, "commit") /\ UNCHANGED <<branch, isKept>>

Finish(r) ==
  /\ \/ At(r, "rollBack") /\ End(resolver[r].db, "rolledBack") /\ Become(r, Idle)
     \/ At(r, "commit") /\ End(resolver[r].db, "committed") /\ Go(r, "noteDone")
  /\ UNCHANGED <<entry, isKept>>

Note(r) ==
  /\ At(r, "noteDone") \/ (At(r, "noteAbsent") /\ ~isHeld)
  /\ entry' = Noted(resolver[r].db, "done")
  /\ Become(r, Idle) /\ UNCHANGED <<branch, isKept>>

Close(r) ==
  /\ \/ /\ At(r, "close") /\ (~isHeld \/ Bug("held"))
        /\ isKept' = (isKept \/ resolver[r].listed.decision = "commit")
        /\ Become(r, [resolver[r] EXCEPT !.next = "delete"]) /\ UNCHANGED entry
     \/ /\ At(r, "delete") /\ entry = resolver[r].listed /\ entry' = Entry("none")
        /\ Become(r, Idle) /\ UNCHANGED isKept
  /\ UNCHANGED branch

Resolve(r) ==
  /\ Read(r) \/ Abort(r) \/ Mark(r) \/ Finish(r) \/ Note(r) \/ Close(r)
  /\ UNCHANGED <<isHeld, coordinator>>

Next ==
  \/ Restore
  \/ /\ \/ LockEnds \/ CopyExpires \/ Coordinate
        \/ \E d \in Databases : Vote(d)
        \/ \E r \in Resolvers : Resolve(r)
     /\ UNCHANGED isRestored

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Some(state) == \E d \in Databases : branch[d] = state

IsUndone == Some("rolledBack") \/ Some("refused")

Agreement == ~(Some("committed") /\ IsUndone)

RolledBackIsTrue == told = "rolledBack" => ~Some("committed") /\ write # "recorded"

CommittedIsTrue == told = "committed" => ~IsUndone

\* No database of this model ends a branch on its own.
NoFalseAlarm == told # "heuristic"

\* This must be violated: resolvers alone can commit everything and delete the entry.
ResolversNeverFinish ==
  \/ isRestored \/ phase # "deciding" \/ entry.decision # "none"
  \/ \E d \in Databases : branch[d] # "committed"
=============================================================================
