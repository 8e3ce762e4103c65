using System.Net;
using System.Security.Claims;
using Ecom.Console.Sessions;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.Tokens;
using Xunit;

namespace Ecom.IntegrationTests.Console;

[Collection(nameof(ConsoleFixture))]
public sealed class ConsoleTokenTests(ConsoleFixture fixture)
{
    [Fact]
    public async Task A_token_works_only_unchanged_and_at_its_own_service()
    {
        await using var fraud = await ServiceHost.StartAsync(
            builder => builder.AddServiceDefaults("fraud"),
            app => app.MapServiceDefaults().MapGet("/v1/cases", () => "[]").RequireScope(Scopes.Fraud),
            new Dictionary<string, string?> { ["Services:Console"] = fixture.Host.Address.AbsoluteUri });
        var issuer = fixture.Host.Services.GetRequiredService<TokenIssuer>();
        var analyst = new ClaimsPrincipal(
            new ClaimsIdentity([new Claim(ClaimTypes.Name, "ann"), new Claim(Scopes.ClaimType, Scopes.Fraud)]));
        var own = (await issuer.CreateAsync(analyst, "fraud", default)).Split('.');
        var other = (await issuer.CreateAsync(analyst, "training", default)).Split('.');
        var unsigned = Base64UrlEncoder.Encode("""{"alg":"none"}""");

        Assert.Equal(HttpStatusCode.OK, await SendAsync(own));
        Assert.Equal(HttpStatusCode.Unauthorized, await SendAsync(other));
        Assert.Equal(HttpStatusCode.Unauthorized, await SendAsync(own[0], own[1], other[2]));
        Assert.Equal(HttpStatusCode.Unauthorized, await SendAsync(unsigned, own[1], ""));

        async Task<HttpStatusCode> SendAsync(params string[] token)
        {
            using var http = fraud.CreateClient();
            http.DefaultRequestHeaders.Add(ConsoleTokens.Header, string.Join('.', token));
            using var response = await http.GetAsync("/v1/cases");
            return response.StatusCode;
        }
    }
}
