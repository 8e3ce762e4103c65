namespace Ecom.Cli.Demo;

/// <summary>Assesses payments of visitors from abroad, and reports a different end of 3-D Secure for each.</summary>
internal static class DemoCheckouts
{
    private static readonly object[][] _results =
    [
        [new { threeDsResult = "authenticated" }, new { succeeded = true, cvcResult = "match", avsResult = "match" }],
        [new { threeDsResult = "authenticated", succeeded = true, cvcResult = "match" }],
        [new { threeDsResult = "failed", succeeded = false }],
        [new { threeDsResult = "unavailable", succeeded = true, cvcResult = "mismatch", avsResult = "mismatch" }],
        [],
    ];

    public static async Task AddAsync(SystemClient client, string currency, CancellationToken cancellation)
    {
        foreach (var (index, results) in _results.Index())
        {
            var paymentId = $"demo-checkout-{index + 1}";
            var payment = new
            {
                paymentId,
                Amount = 38_500 + (index * 2_450),
                currency,
                AnonymousId = $"{paymentId}-browser",
                CardFingerprint = $"{paymentId}-card",
                CardCountry = "US",
                BillingCountry = "US",
                IpCountry = "NL",
                ShippingCountry = "GB",
                CanStepUp = true,
            };
            await client.PostAsync("fraud", "/v1/assess", payment, cancellation);
            foreach (var result in results)
            {
                await client.PostAsync("fraud", $"/v1/decisions/{paymentId}/bank-result", result, cancellation);
            }
        }
    }
}
