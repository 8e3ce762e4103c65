using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;

namespace Ecom.UnitTests.Ingestion;

/// <summary>An event without a dedicated message becomes a custom event instead of being dropped.</summary>
public sealed class CustomEventTests
{
    private static readonly JsonNode _spec = JsonNode.Parse(Repository.Read("tests/libraries/spec.json"))!;

    public static TheoryData<string> Vocabulary => [.. _spec["events"]!.AsArray().GetValues<string>()];

    [Theory]
    [MemberData(nameof(Vocabulary))]
    public void Every_event_of_the_commerce_vocabulary_is_accepted(string name)
    {
        var read = Read.Track(name, _spec["properties"]!);

        Assert.Null(read.Rejection);
        Assert.NotNull(read.Message);
        Assert.Equal(read.Message is CustomEvent custom ? custom.Name : name, name);
    }

    [Fact]
    public void A_custom_event_keeps_its_name_and_properties()
    {
        var read = Read.Track("Newsletter Signed Up", new
        {
            list = " spring ", seats = 3, paid = false, nothing = (string?)null,
            plan = new { name = "gold", price = 4.5 }, sizes = new[] { "S", "M" },
            products = new[] { new { product_id = "a", price = 1 }, new { product_id = "b", price = 2 } },
            sorts = new[] { new { type = "price", value = "desc" } }, link = "https://shop.example/x?token=1",
        });

        var custom = Read.Message<CustomEvent>(read);
        Assert.Equal(("Newsletter Signed Up", "17850", "a1"), (custom.Name, custom.CustomerId, custom.AnonymousId));
        Assert.Equal(
            [
                "link=https://shop.example/x", "list=spring", "paid=false", "plan.name=gold", "plan.price=4.5",
                "products=a, b", "seats=3", "sizes=S, M", "sorts=price:desc",
            ],
            custom.Properties.Select(one => $"{one.Key}={one.Value}").Order(StringComparer.Ordinal));
        Assert.Empty(read.Ignored);
        Assert.NotNull(read.Link);
    }

    [Fact]
    public void No_personal_data_is_stored_in_plain_text()
    {
        var read = Read.Track("Cart shared by jo@example.org", new
        {
            email = "Jo@Example.org", recipient = "jo@example.org", note = "for jo@example.org, please",
            first_name = "Jo", address = new { street = "High St" }, contact = "+44 20 7946 0000",
            card = "4111 1111 1111 1111", barcode = "4006381333931", at = 1766102400000, password = "pw",
        });

        var custom = Read.Message<CustomEvent>(read);
        var hash = Read.Personal.Email("jo@example.org")!.Hash;
        Assert.Equal($"Cart shared by {hash}", custom.Name);
        Assert.Equal((hash, hash), (custom.Properties["email"], custom.Properties["recipient"]));
        Assert.Equal($"for {hash}, please", custom.Properties["note"]);
        Assert.Equal(("***", "***"), (custom.Properties["contact"], custom.Properties["card"]));
        Assert.Equal(("4006381333931", "1766102400000"), (custom.Properties["barcode"], custom.Properties["at"]));
        Assert.Equal(
            ["$.properties.address", "$.properties.first_name", "$.properties.password"],
            read.Ignored.Select(value => value.Path).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Personal_data_is_excluded_even_if_the_sender_flattened_it()
    {
        var read = Read.Track(
            "Form Sent", new Dictionary<string, object> { ["address.line1"] = "1 High St", ["plan.level"] = "gold" });

        Assert.Equal(["plan.level"], Read.Message<CustomEvent>(read).Properties.Keys);
    }

    [Fact]
    public void Properties_are_limited_and_the_excess_is_reported()
    {
        var many = Enumerable.Range(0, 60).ToDictionary(i => $"p{i:00}", object (i) => new string('x', 600));
        many["deep"] = new { a = new { b = new { c = 1 } } };

        var read = Read.Track("Form Sent", many);

        var custom = Read.Message<CustomEvent>(read);
        Assert.Equal(50, custom.Properties.Count);
        Assert.All(custom.Properties.Values, value => Assert.Equal(500, value.Length));
        Assert.Equal(11, read.Ignored.Count);
        Assert.All(read.Ignored, value => Assert.Equal("property_not_kept", value.Reason));
    }

    [Fact]
    public void Every_type_of_call_is_accepted()
    {
        var group = Read.Message<CustomEvent>(Read.Event(new
        {
            type = "group", userId = "u", groupId = "acme",
            traits = new { industry = "toys", email = "a@acme.example" },
        }));
        Assert.Equal(
            ("group", "acme", "toys"), (group.Name, group.Properties["group_id"], group.Properties["industry"]));
        Assert.DoesNotContain("acme.example", string.Join(' ', group.Properties.Values), StringComparison.Ordinal);

        var alias = Read.Message<CustomerIdentified>(
            Read.Event(new { type = "alias", userId = "u", previousId = "a7" }));
        Assert.Equal(("u", "a7"), (alias.CustomerId, alias.AnonymousId));

        var screen = Read.Event(new { type = "screen", anonymousId = "a", name = "Home" });
        Assert.Equal(InteractionKind.PageViewed, Read.Message<Interaction>(screen).Kind);
    }

    [Fact]
    public void A_sign_up_without_an_account_is_accepted()
    {
        var read = Read.Event(new
        {
            type = "identify", anonymousId = "a",
            traits = new
            {
                email = "jo@example.org", country = "France", name = "Jo", newsletter = "weekly",
                consents = new[] { new { purpose = "marketing", granted = true } },
            },
        });

        var customEvent = Read.Message<CustomEvent>(read);
        Assert.Equal(("identify", null, "a"), (customEvent.Name, customEvent.CustomerId, customEvent.AnonymousId));
        Assert.Equal(
            ["consent_marketing=true", "country=FR", $"email={Read.Personal.Email("jo@example.org")!.Hash}",
                "email_domain=example.org", "newsletter=weekly"],
            customEvent.Properties.Select(one => $"{one.Key}={one.Value}").Order(StringComparer.Ordinal));
    }
}
