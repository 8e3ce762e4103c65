using System.Globalization;
using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Mappings;

namespace Ecom.Import.Customers;

/// <summary>The customer traits in one row.</summary>
/// <param name="Id">The customer.</param>
/// <param name="At">The time of the values; the minimum value if the file has none.</param>
/// <param name="Source">The prefix of the event id.</param>
/// <param name="Fields">Values by field.</param>
public sealed record PersonFacts(string Id, DateTimeOffset At, string Source, Dictionary<string, string> Fields)
{
    /// <summary>Ends the source of a consent that its system has never had, or has not seen confirmed.</summary>
    private const string NotSubscribed = ": not subscribed";

    /// <summary>The value of the field "marketing" for such a consent.</summary>
    internal const string Unconfirmed = "unconfirmed";

    /// <summary>The field of the browser in which the customer last signed in.</summary>
    internal const string Browser = "browser";

    /// <summary>Starts the fields of contact details, which are no part of the message id.</summary>
    internal const string Contact = "contact.";

    /// <summary>
    /// The date of a customer list that shows no marketing consent, or the default value. A list shows the state at its
    /// export, which is later than any time in its rows.
    /// </summary>
    public DateTimeOffset UnsubscribedAt { get; init; }

    private bool IsGranted => Fields.GetValueOrDefault("marketing") == "yes";

    private DateTimeOffset? GrantedAt => IsGranted && Fields.TryGetValue("marketingTime", out var time)
        ? DateTimeOffset.Parse(time, CultureInfo.InvariantCulture)
        : null;

    /// <summary>Orders facts by customer and time.</summary>
    public static int Compare(PersonFacts one, PersonFacts other)
    {
        var order = string.CompareOrdinal(one.Id, other.Id);
        return order != 0 ? order : one.At.CompareTo(other.At);
    }

    public static void Write(BinaryWriter to, PersonFacts facts)
    {
        to.Write(facts.Id);
        to.Write(facts.At.UtcTicks);
        to.Write(facts.Source);
        to.Write(facts.Fields.Count);
        foreach (var (field, value) in facts.Fields)
        {
            to.Write(field);
            to.Write(value);
        }

        to.Write(facts.UnsubscribedAt.UtcTicks);
    }

    public static PersonFacts Read(BinaryReader from)
    {
        var (id, at, source) = (from.ReadString(), from.ReadInt64(), from.ReadString());
        var fields = new Dictionary<string, string>();
        for (var left = from.ReadInt32(); left > 0; left--)
        {
            fields.Add(from.ReadString(), from.ReadString());
        }

        return new PersonFacts(id, new DateTimeOffset(at, TimeSpan.Zero), source, fields)
        {
            UnsubscribedAt = new DateTimeOffset(from.ReadInt64(), TimeSpan.Zero),
        };
    }

    /// <summary>Merges these traits with newer ones, which take precedence.</summary>
    public PersonFacts With(PersonFacts newer)
    {
        var merged = new Dictionary<string, string>(Fields);
        if (newer.Fields.TryGetValue("marketing", out var state) && !(IsGranted && newer.IsGranted))
        {
            merged.Remove("marketingTime");
        }

        foreach (var (field, value) in newer.Fields)
        {
            merged[field] = value;
        }

        // A row's time says nothing about its grant, which may be a copy of a much older one.
        var isSuperseded = (state == "no" ? newer.At : newer.GrantedAt) > UnsubscribedAt;
        var unsubscribed = isSuperseded || newer.UnsubscribedAt > UnsubscribedAt ? newer : this;
        if (unsubscribed.UnsubscribedAt != default)
        {
            merged["marketing"] = "no";
        }

        return newer with { Fields = merged, UnsubscribedAt = unsubscribed.UnsubscribedAt };
    }

    /// <summary>Creates an identify event.</summary>
    public PreparedEvent ToEvent(EventJson json, DateTimeOffset defaultTime)
    {
        var lines = Fields.Where(fact => !IsContact(fact))
            .OrderBy(fact => fact.Key, StringComparer.Ordinal).Select(fact => $"{fact.Key}={fact.Value}");
        if (Fields.GetValueOrDefault("marketing") is "no" or Unconfirmed)
        {
            // Otherwise a second withdrawal, after a grant, would be dropped as a duplicate of the first.
            lines = lines.Append($"{At.UtcTicks} {UnsubscribedAt.UtcTicks}");
        }

        var content = EventJson.ComputeHash(string.Join('\n', lines));
        var flag = At == default ? "undated" : IsGranted && GrantedAt is null ? "copied" : null;
        return json.Write("identify", $"{Source}-{Id}-{content:x16}", At == default ? defaultTime : At,
            new Actor
            {
                Customer = Id,
                Visitor = Fields.GetValueOrDefault(Browser),
                Context = flag is null ? [] : [new("import", flag, "true")],
            },
            Write);
    }

    private static bool IsContact(KeyValuePair<string, string> fact) =>
        fact.Key.StartsWith(Contact, StringComparison.Ordinal);

    private void WriteContact(Utf8JsonWriter json)
    {
        if (Fields.Count(IsContact) > 1 || Fields.ContainsKey("phone"))
        {
            json.WriteStartObject("contact");
            foreach (var (field, value) in Fields.Where(IsContact))
            {
                json.WriteString(field[Contact.Length..], value);
            }

            json.WriteEndObject();
        }
    }

    private void Write(Utf8JsonWriter json)
    {
        WriteContact(json);
        foreach (var (field, value) in Fields.Where(fact => !IsContact(fact)))
        {
            switch (field)
            {
                case "marketing":
                    json.WriteStartArray("consents");
                    json.WriteStartObject();
                    json.WriteString("purpose", field);
                    json.WriteBoolean("granted", value == "yes");
                    if (UnsubscribedAt != default)
                    {
                        json.WriteString("at", UnsubscribedAt);
                    }
                    else
                    {
                        EventJson.Write(json, "at", Fields.GetValueOrDefault("marketingTime"));
                    }

                    json.WriteString("source", value == Unconfirmed ? Source + NotSubscribed : Source);
                    json.WriteEndObject();
                    json.WriteEndArray();
                    break;
                case "marketingTime" or Browser:
                    break;
                case Targets.PaymentCustomer:
                    json.WriteString("payment_customer_id", value);
                    break;
                case "registered":
                    json.WriteString("createdAt", value);
                    break;
                default:
                    json.WriteString(field.StartsWith(Targets.Trait, StringComparison.Ordinal)
                        ? field[Targets.Trait.Length..] : field, value);
                    break;
            }
        }
    }
}
