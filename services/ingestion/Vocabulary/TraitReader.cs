using System.Globalization;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Reads the date of birth, gender, location and configured custom traits from an identify event. All other traits are
/// reported as ignored.
/// </summary>
/// <param name="allowed">The names of the custom traits to store.</param>
/// <param name="shop">Decides whether birthdays are stored. Without it, they are not.</param>
internal sealed class TraitReader(IReadOnlyCollection<string> allowed, Shop? shop)
{
    private const int MaxAge = 120;
    private const int MaxReported = 50;

    private static readonly string[] _birthDateFields =
        ["birthday", "birthdate", "birth_date", "dateOfBirth", "date_of_birth"];

    private static readonly string[] _birthFields = ["birthYear", "birth_year", .. _birthDateFields];

    private static readonly HashSet<string> _builtIn = new(_birthFields, StringComparer.Ordinal)
    {
        "email", "phone", "createdAt", "created_at", "gender", "consents", "address", "country", "region", "state",
        "city",
    };

    private static readonly HashSet<string> _places = new(StringComparer.Ordinal)
    {
        "country", "region", "state", "city",
    };

    private static readonly Dictionary<string, string> _genders = new(StringComparer.OrdinalIgnoreCase)
    {
        ["female"] = "female", ["f"] = "female", ["woman"] = "female",
        ["male"] = "male", ["m"] = "male", ["man"] = "male",
        ["other"] = "other", ["x"] = "other", ["diverse"] = "other", ["non-binary"] = "other",
    };

    /// <summary>
    /// Returns whether the settings may list this trait. Personal and built-in traits are not allowed.
    /// </summary>
    public static bool MayKeep(string name) => !_builtIn.Contains(name) && !PersonalValues.IsPersonal(name);

    /// <summary>Reads the year of birth, or null if it is unknown.</summary>
    public static int? BirthYear(Fields traits, DateTimeOffset now)
    {
        var name = Array.Find(_birthFields, name => !traits.IsMissing(name));
        if (name is null || Text(traits, name) is not { } text || ReadWithoutYear(text) is not null)
        {
            return null;
        }

        return ReadBirth(traits, name, text, now)?.Year;
    }

    /// <summary>Reads the month and day of birth, such as "12-31", if the shop stores birthdays.</summary>
    public string? Birthday(Fields traits, DateTimeOffset now)
    {
        var name = Array.Find(_birthDateFields, name => !traits.IsMissing(name));
        if (name is null || traits.Description(name) is not { Length: > 4 } text || text == Redaction.Mask)
        {
            return null;
        }

        var day = ReadWithoutYear(text);
        if (shop?.Description.StoreBirthdays is true)
        {
            return (day ?? ReadBirth(traits, name, text, now))?.ToString("MM-dd", CultureInfo.InvariantCulture);
        }

        if (day is not null)
        {
            traits.Fail(Reasons.TraitNotKept, name, "day and month are kept only with the setting Shop:StoreBirthdays");
        }

        return null;
    }

    /// <summary>"female", "male" or "other"; null if unknown.</summary>
    public static string? Gender(Fields traits)
    {
        if (Text(traits, "gender") is not { } text)
        {
            return null;
        }

        if (!_genders.TryGetValue(text, out var gender))
        {
            traits.Fail(Reasons.GenderUnknown, "gender", "female, male or other");
        }

        return gender;
    }

    /// <summary>Reads the region and city from the traits or their address.</summary>
    public static (string? Region, string? City) Place(Fields traits, Fields? address)
    {
        string? Read(string name) => Text(traits, name) ?? (address is null ? null : Text(address, name));
        return (Read("region") ?? Read("state"), Read("city"));
    }

    /// <summary>Reads the configured custom traits and reports all unused traits as ignored.</summary>
    public Dictionary<string, string> Custom(Fields traits, Fields? address)
    {
        var custom = new Dictionary<string, string>(StringComparer.Ordinal);
        var dropped = new List<(Fields Where, string Name)>();
        foreach (var name in traits.Names().Where(IsCustom))
        {
            if (!allowed.Contains(name))
            {
                dropped.Add((traits, name));
            }
            else if (Value(traits, name) is { } value)
            {
                custom[name] = value;
            }
        }

        var storesContacts = shop?.Description.StoreContacts is true;
        if (address is null && !traits.IsMissing("address") && !storesContacts)
        {
            traits.Fail(Reasons.TraitNotKept, "address", "of an object, only country, region and city are kept");
        }

        dropped.AddRange(address?.Names().Where(name => !_places.Contains(name)).Select(name => (address, name)) ?? []);
        dropped.RemoveAll(one => (one.Name == "contact" && one.Where.IsObject(one.Name))
            || (storesContacts && ContactFields.Names.Contains(one.Name)));
        foreach (var (where, name) in dropped.Take(MaxReported))
        {
            where.Fail(
                Reasons.TraitNotKept,
                name,
                ContactFields.Names.Contains(name) ? "kept only with the setting Shop:StoreContacts"
                : ReferenceEquals(where, traits) && MayKeep(name)
                    ? "only traits that the setting Ingestion:Traits names are kept"
                : "never kept");
        }

        if (dropped.Count > MaxReported)
        {
            traits.Errors.Ignore(new Rejection(
                Reasons.TraitNotKept, traits.Path, $"and {dropped.Count - MaxReported} more that are not kept"));
        }

        return custom;
    }

    // The payment provider's id is always read as a key. A shop may also store it as a trait.
    private bool IsCustom(string name) =>
        !_builtIn.Contains(name) && (name != "payment_customer_id" || allowed.Contains(name));

    private static string? Value(Fields traits, string name) =>
        traits.IsFlag(name) ? (traits.Flag(name) == true ? "true" : "false") : Text(traits, name);

    // A value that was masked when the event was rejected is lost, and the mask must not be stored in its place.
    private static string? Text(Fields fields, string name)
    {
        var text = fields.Description(name);
        if (text != Redaction.Mask)
        {
            return text;
        }

        fields.Fail(Reasons.TraitNotKept, name, "not stored with a rejected event: send it again");
        return null;
    }

    private static DateOnly? ReadBirth(Fields traits, string name, string text, DateTimeOffset now)
    {
        var (birth, today) = (EarliestBirth(text), DateOnly.FromDateTime(now.UtcDateTime));
        var error = birth is null ? "neither a year such as 1985 nor a date such as 1985-03-31"
            : birth > today ? "is in the future"
            : birth.Value.Year < today.Year - MaxAge ? $"is more than {MaxAge} years ago"
            : null;
        if (error is not null && traits.Errors.FindIgnored($"{traits.Path}.{name}") is null)
        {
            traits.Fail(Reasons.BirthYearInvalid, name, error);
        }

        return error is null ? birth : null;
    }

    // vCard writes --03-31, and OpenID Connect writes 0000-03-31.
    private static DateOnly? ReadWithoutYear(string text) =>
        text.Length >= 5 && text[..^5] is "" or "--" or "0000-" ? EarliestBirth($"2000-{text[^5..]}") : null;

    // A year without a date is treated as 1 January.
    private static DateOnly? EarliestBirth(string text)
    {
        var day = text.Length == 4 ? $"{text}-01-01" : text.Split('T', ' ')[0];
        return DateOnly.TryParseExact(
            day, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var birth) ? birth : null;
    }
}
