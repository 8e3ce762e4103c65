using System.Text.Json.Nodes;
using Ecom.Console.Accounts;
using Ecom.Console.Notifications;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Notifications;

/// <summary>The console protects a shop in which nobody has chosen anything, and keeps what people chose.</summary>
public sealed class ConsoleDefaultTests(Backends backends) : MailingConsoleTest(backends)
{
    private const string Failures = "failing_connectors failing_services";

    [Fact]
    public async Task Administrators_hear_of_failures_until_they_choose()
    {
        await StartAsync();
        await AddAsync(Ann, Roles.Admin);
        await AddAsync("bob@shop.example", Roles.Ops);
        Assert.Equal((Failures, ""), (await ReadTopicsAsync("ann"), await ReadTopicsAsync("bob")));

        await PutAsync($"people/{Ann}", new TopicsRequest([]));
        await Admin.PatchAsJsonAsync($"/v1/people/{Ann}", new PersonChange([Roles.Admin, Roles.Ops]));
        await Admin.PatchAsJsonAsync("/v1/people/bob@shop.example", new PersonChange([Roles.Admin]));

        Assert.Equal(("", Failures), (await ReadTopicsAsync("ann"), await ReadTopicsAsync("bob")));
    }

    [Fact]
    public async Task An_upgrade_subscribes_the_administrators_who_stored_no_choice()
    {
        var database = await UseEmptyDatabaseAsync();
        OldDatabase.MigrateTo("000", "console", typeof(Topic).Assembly, database);
        OldDatabase.MigrateTo("016", "console", typeof(Topic).Assembly, database);
        await using var old = NpgsqlDataSource.Create(database);
        await old.ExecuteAsync(
            """
            insert into people (email, roles)
            select name || '@shop.example', '{admin}' from unnest('{new,some,none}'::text[]) as name;
            insert into subscriptions (email, topic) values ('some@shop.example', 'reorders');
            insert into audit_records (at, actor, is_person, action, subject, scopes)
            values (now(), 'none@shop.example', true, 'ChooseTopics', 'notifications:none@shop.example', '{}')
            """,
            null,
            default);

        await StartAsync();

        Assert.Equal(
            (Failures, "reorders", ""),
            (await ReadTopicsAsync("new"), await ReadTopicsAsync("some"), await ReadTopicsAsync("none")));
    }

    [Theory]
    [InlineData("update backup_status set due_at = now() - interval '1 day'", "No backup has succeeded")]
    [InlineData("update backup_status set error = 'The disk is full.'", "The disk is full.")]
    public async Task A_missing_or_failed_backup_is_reported_to_an_administrator(string change, string reason)
    {
        Mail.Start();
        await StartAsync(("Services:Training", null), ("Console:PollInterval", "00:00:00.100"));
        Host.Services.GetRequiredService<IConfiguration>()["Services:Console"] = $"{Host.Address}";
        await AddAsync(Ann, Roles.Admin);
        Assert.DoesNotContain(reason, await Admin.GetStringAsync("/health/ready?brief=true"));

        await Host.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(change, null, default);
        await Eventually.BeTrueAsync(async () =>
        {
            await PassAsync(1);
            return Mail.To(Ann).Any(mail => mail.TextBody!.Contains(reason, StringComparison.Ordinal));
        });

        Assert.Contains(reason, await Admin.GetStringAsync("/health/ready?brief=true"));
    }

    [Theory]
    [InlineData("Console:PublicUrl", PublicUrl, null, true)]
    [InlineData("Console:PublicUrl", PublicUrl, false, false)]
    [InlineData("Proxy:Trusted", "10.0.0.1", null, true)]
    [InlineData("Proxy:PublicUrl", "http://127.0.0.1:5108", null, false)]
    public async Task A_public_console_requires_a_second_factor_unless_someone_chose_otherwise(
        string setting, string value, bool? choice, bool isRequired)
    {
        await StartAsync((setting, value));
        if (choice is not null)
        {
            await Admin.PutAsJsonAsync("/v1/sign-in-policy", new { requireSecondFactor = choice });
        }

        using var forms = new SignInForms(Host.Address);
        await forms.SetPasswordAsync((await AddAsync(Ann, Roles.Admin)).Path);

        // A person without a factor is led to set one up.
        Assert.Equal(isRequired, (await forms.SignInAsync(Ann)).StartsWith("/login/code", StringComparison.Ordinal));
        Assert.Equal(!isRequired, await forms.CanOpenAsync());
        var policy = await Admin.GetFromJsonAsync<JsonNode>("/v1/sign-in-policy");
        Assert.Equal(isRequired, (bool)policy!["requireSecondFactor"]!);
    }

    private async Task<OneTimeLink> AddAsync(string email, string role)
    {
        using var response = await Admin.PostAsJsonAsync("/v1/people", new InvitationRequest(email, [role]));
        return (await response.Content.ReadFromJsonAsync<OneTimeLink>())!;
    }

    private async Task<string> ReadTopicsAsync(string name) => string.Join(
        ' ', (await Admin.GetFromJsonAsync<PersonTopics>($"/v1/notifications/people/{name}@shop.example"))!.Topics);
}
