package io.windlass.features.payment.stripe;

import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.rule.Command;
import java.util.function.Function;

/**
 * A due request to an account at Stripe.
 *
 * @param id identifies the attempt
 * @param then turns the answer into a command, on any thread
 */
record StripeCall(
        String id,
        StripeFeed.Id account,
        Function<StripeApi, HttpCall> request,
        Function<CallResult, Command<Payments>> then) {}
