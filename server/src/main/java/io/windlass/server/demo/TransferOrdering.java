package io.windlass.server.demo;

import io.windlass.server.imports.ImportedTransfer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs transfers concurrently unless their order matters. A transfer waits for all earlier ones
 * that share a customer account with it, and for the same payer's earlier one with the same id. A
 * shared external account causes no wait, since it never lacks funds. Used on one thread.
 */
final class TransferOrdering {
    private final Map<String, ArrayDeque<Ticket>> lanes = new HashMap<>();
    private final FileAccounts accounts;
    private final Consumer<Ticket> start;

    /** A transfer that is waiting or in flight. */
    static final class Ticket {
        private final ImportedTransfer transfer;
        private final Set<String> keys;
        private int waitsFor;

        private Ticket(ImportedTransfer transfer, Set<String> keys) {
            this.transfer = transfer;
            this.keys = keys;
        }

        ImportedTransfer transfer() {
            return transfer;
        }
    }

    /** Creates the ordering; {@code start} is called when a transfer may be sent. */
    TransferOrdering(FileAccounts accounts, Consumer<Ticket> start) {
        this.accounts = accounts;
        this.start = start;
    }

    /** Takes the next transfer of the file. */
    void add(ImportedTransfer transfer) {
        Ticket ticket = new Ticket(transfer, keys(transfer));
        for (String key : ticket.keys) {
            ArrayDeque<Ticket> lane = lanes.computeIfAbsent(key, name -> new ArrayDeque<>());
            ticket.waitsFor += lane.isEmpty() ? 0 : 1;
            lane.add(ticket);
        }
        if (ticket.waitsFor == 0) {
            start.accept(ticket);
        }
    }

    /** Marks a transfer as answered and releases those that wait for it. */
    void finished(Ticket ticket) {
        for (String key : ticket.keys) {
            ArrayDeque<Ticket> lane = lanes.get(key);
            lane.remove();
            if (lane.isEmpty()) {
                lanes.remove(key);
            } else {
                Ticket next = lane.peek();
                next.waitsFor--;
                if (next.waitsFor == 0) {
                    start.accept(next);
                }
            }
        }
    }

    private Set<String> keys(ImportedTransfer transfer) {
        String payer = transfer.from();
        String source = accounts.isExternal(payer) ? payer + "\n" + transfer.reference() : payer;
        String receiver = transfer.to();
        return accounts.isExternal(receiver) || receiver.equals(payer) ? Set.of(source) : Set.of(source, receiver);
    }
}
