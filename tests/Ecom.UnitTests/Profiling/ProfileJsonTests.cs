using System.Text;
using System.Text.Json;
using Ecom.Api.Profiling;
using Ecom.Contracts.Customers;
using Ecom.Profiling.Profiles;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.UnitTests.Profiling;

/// <summary>Profiles are returned as stored, and equal a fresh serialization.</summary>
public sealed class ProfileJsonTests
{
    private static readonly CustomerProfile _ann = new()
    {
        CustomerId = "ann",
        City = "Besançon \"Est\" <1>",
        Orders = 2,
        Spent = 4_200,
        Refunded = 0,
        Views = 7,
        Carts = 1,
        RegisteredAt = new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero),
        Consents = [new Consent { Purpose = "marketing", Granted = true, At = DateTimeOffset.UnixEpoch }],
        Interests = new CustomerInterests { Categories = new Dictionary<string, double> { ["Mugs"] = 0.5 } },
        Purposes = ["marketing"],
    };

    private static readonly ScoredCustomer _scored = new()
    {
        CustomerId = "ann",
        ModelVersion = 3,
        BuysWithin30Days = 0.25f,
        BuysWithin90Days = 0.5f,
        ExpectedSpend = 900,
        AtRisk = 100,
        MadeAt = DateTimeOffset.UnixEpoch,
    };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_response_from_stored_JSON_equals_that_of_the_profile(bool isScored)
    {
        var complete = _ann with { Predictions = isScored ? _scored : null };
        var stored = ProfileJson.From(
            ProfileJson.Write(_ann), isScored ? ProfileJson.Write(_scored) : ReadOnlyMemory<byte>.Empty);

        Assert.Equal(await RenderAsync(TypedResults.Ok(complete)), await RenderAsync(stored!));
        Assert.Equal(await RenderAsync(TypedResults.Ok(complete)), await RenderAsync(ProfileJson.From(complete)));
        Assert.Equal(JsonSerializer.Serialize(complete), JsonSerializer.Serialize(stored!.Read() with
        {
            // Not part of the response.
            Purposes = complete.Purposes,
        }));
    }

    [Theory]
    [InlineData("")]
    [InlineData("""{"customerId":"ann","orders":2}""")]
    public void A_missing_or_incomplete_stored_profile_is_not_returned(string stored) =>
        Assert.Null(ProfileJson.From(Encoding.UTF8.GetBytes(stored), default));

    private static async Task<(string? Type, string Body)> RenderAsync(IResult result)
    {
        using var body = new MemoryStream();
        await using var services = new ServiceCollection().AddLogging().BuildServiceProvider();
        var context = new DefaultHttpContext { RequestServices = services, Response = { Body = body } };
        await result.ExecuteAsync(context);
        Assert.Equal(context.Response.ContentLength ?? body.Length, body.Length);
        return (context.Response.ContentType, Encoding.UTF8.GetString(body.ToArray()));
    }
}
