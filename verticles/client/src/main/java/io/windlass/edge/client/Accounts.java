package io.windlass.edge.client;

import io.vertx.core.Future;
import io.windlass.edge.binary.ClientSide.Named;
import io.windlass.edge.binary.ResolveReply.Handle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Resolves account handles, and caches them until a node refuses one, as it does after a restore. */
final class Accounts {
    private static final int NAMES_IN_FRAME = 512;
    private static final int KEPT_MAX = 100_000;

    private final Dispatch dispatch;
    private final Map<String, Account> known = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Account> eldest) {
            return size() > KEPT_MAX;
        }
    };

    Accounts(Dispatch dispatch) {
        this.dispatch = dispatch;
    }

    /** The accounts with these names, in their order. */
    Future<List<Account>> named(List<String> names) {
        Map<String, Account> found = new LinkedHashMap<>();
        List<String> missing = new ArrayList<>();
        for (String name : names) {
            Account account = known.get(name);
            if (account == null) {
                missing.add(name);
            } else {
                found.put(name, account);
            }
        }
        List<Future<List<Account>>> asked = new ArrayList<>();
        for (int from = 0; from < missing.size(); from += NAMES_IN_FRAME) {
            int to = Math.min(missing.size(), from + NAMES_IN_FRAME);
            asked.add(ask(List.copyOf(missing.subList(from, to))));
        }
        return Future.all(asked).map(all -> {
            for (int i = 0; i < asked.size(); i++) {
                all.<List<Account>>resultAt(i).forEach(account -> found.put(account.name(), account));
            }
            return names.stream().map(found::get).toList();
        });
    }

    /** Forgets a handle, unless the account has been resolved anew. */
    void forget(Account account) {
        known.remove(account.name(), account);
    }

    private Future<List<Account>> ask(List<String> names) {
        HandleTask question = new HandleTask(dispatch, Named.ACCOUNTS, names);
        dispatch.add(question);
        return question.promise().future().map(handles -> cache(names, handles));
    }

    private List<Account> cache(List<String> names, List<Handle> handles) {
        List<Account> accounts = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            Handle handle = handles.get(i);
            accounts.add(Account.of(names.get(i), handle.value(), handle.detail()));
        }
        accounts.forEach(account -> known.put(account.name(), account));
        return accounts;
    }
}
