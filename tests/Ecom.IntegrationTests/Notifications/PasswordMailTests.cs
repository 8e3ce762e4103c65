using Ecom.Console.Accounts;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing.Infrastructure;
using MimeKit;
using Xunit;

namespace Ecom.IntegrationTests.Notifications;

/// <summary>Invitations and password links arrive by e-mail.</summary>
public sealed class PasswordMailTests(Backends backends) : MailingConsoleTest(backends)
{
    private const string OnItsWay = "a link is on its way";

    [Fact]
    public async Task Only_the_newest_invitation_is_mailed_and_a_forgotten_password_is_replaced()
    {
        await StartAsync(("Console:PublicUrl", PublicUrl));
        await Admin.PutAsJsonAsync("/v1/sign-in-policy", new { requireSecondFactor = false });
        using var forms = new SignInForms(Host.Address);
        Assert.Contains("Forgot your password?", await forms.Http.GetStringAsync("/login"));
        Assert.True((await InviteAsync(Ann)).Emailed);
        await Admin.PostAsync($"/v1/people/{Ann}/password-links", null);
        await PassAsync(0);
        Mail.Start();
        await PassAsync(1);
        Assert.Equal("sent withdrawn", await ListStatesAsync());
        await forms.SetPasswordAsync(GetLink(Assert.Single(Mail.Received)));
        Assert.True(await forms.CanOpenAsync());

        Assert.Contains(OnItsWay, await ForgetAsync(" Ann@shop.example"));
        await PassAsync(1);
        Assert.Contains(OnItsWay, await ForgetAsync(Ann));
        await PassAsync(1, 60);
        Assert.Equal(2, Mail.Received.Count);
        Assert.Contains("has expired", await forms.Http.GetStringAsync(GetLink(Mail.Received.Last())));

        await ForgetAsync(Ann);
        await PassAsync(1);
        Assert.Equal("/", await forms.SignInAsync(Ann));
        await forms.SetPasswordAsync(GetLink(Mail.Received.Last()), "another long password");
        Assert.Equal("/", await forms.SignInAsync(Ann, "another long password"));
        Assert.DoesNotContain("token", await Admin.GetStringAsync("/v1/notifications"));
    }

    [Fact]
    public async Task Other_addresses_get_the_same_answer_and_no_mail_and_requests_are_limited()
    {
        await StartAsync();
        using var forms = new SignInForms(Host.Address);
        await forms.SetPasswordAsync((await InviteAsync(Ann)).Path);
        await Admin.PatchAsJsonAsync($"/v1/people/{Ann}", new PersonChange(Disabled: true));
        await InviteAsync("invited@shop.example");
        await StopAsync();
        await StartAsync(("Console:PublicUrl", PublicUrl), ("Console:LoginsPerMinute", "4"));

        Assert.Contains(OnItsWay, await ForgetAsync(Ann));
        Assert.Contains(OnItsWay, await ForgetAsync("invited@shop.example"));
        Assert.Contains(OnItsWay, await ForgetAsync("nobody@shop.example"));
        Assert.Contains("Enter an address", await ForgetAsync("ann"));
        var further = await Task.WhenAll(Enumerable.Repeat(Ann, 9).Select(ForgetAsync));
        Assert.Contains("too many attempts", string.Concat(further));
        await PassAsync(1);
        Assert.Empty(await ListStatesAsync());
    }

    [Theory]
    [InlineData("Console:Mail:Host")]
    [InlineData("Console:PublicUrl")]
    public async Task Without_a_mail_server_or_a_public_address_links_are_passed_on_by_hand(string missing)
    {
        await StartAsync(("Console:PublicUrl", PublicUrl), (missing, null));

        Assert.False((await InviteAsync(Ann)).Emailed);
        Assert.Contains("Ask an administrator", await ForgetAsync(Ann));
        Assert.Contains("ask an administrator", await Admin.GetStringAsync("/login"));
        Assert.Empty(await ListStatesAsync());
    }

    // The requests name 127.0.0.1 as their host, but the link has the configured address.
    private static string GetLink(MimeMessage mail) => mail.TextBody!.Split(PublicUrl)[1].Trim();

    private async Task<string> ForgetAsync(string email)
    {
        using var forms = new SignInForms(Host.Address);
        return await forms.SubmitAsync("/login/forgot", "/login/forgot", ("_handler", "forgot"), ("email", email));
    }
}
