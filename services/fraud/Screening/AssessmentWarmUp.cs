using System.Text.Json;
using Ecom.Fraud.Decisions;
using Ecom.Shops;
using Ecom.Shops.Privacy;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;

namespace Ecom.Fraud.Screening;

/// <summary>
/// Assesses a synthetic payment from request to response without storing or counting it, so that the code is
/// JIT-compiled before the first real one.
/// </summary>
internal static class AssessmentWarmUp
{
    public static async Task RunAsync(IServiceProvider services, CancellationToken cancellation)
    {
        var json = services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
        var personal = services.GetRequiredService<PersonalData>();
        var currency = services.GetRequiredService<Shop>().BaseCurrency;
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        var id = Guid.NewGuid();
        var body = JsonElement.Parse($$"""
            {"paymentId": "{{id}}", "customerId": "{{id}}", "deviceId": "{{id}}", "cardFingerprint": "{{id}}",
             "phone": "+44 7700 900123", "shippingAddress": "Flat 2, 1 High St, LS1 4AB",
             "ip": "192.0.2.1", "email": "{{id}}@example.com", "amount": 100, "currency": "{{currency}}"}
            """);

        var parsed = AssessBody.Parse(body, json);
        parsed.Validate(services.GetRequiredService<Shop>(), personal, now);
        var decision = await services.GetRequiredService<FraudEngine>()
            .PreviewAsync(parsed.Request.ToPayment(currency, personal, now), cancellation);
        await JsonSerializer.SerializeAsync(Stream.Null, DecisionResponse.From(decision), json, cancellation);
    }
}
