using System.Buffers;
using System.Text.Json;

namespace Ecom.Cli.Simulator;

/// <summary>A visitor's device and session. The customer is set when the visitor signs in.</summary>
internal sealed class Visit(Device device, string sessionId, string? country)
{
    public Device Device => device;

    public string SessionId => sessionId;

    public string? Country => country;

    public string? CustomerId { get; set; }
}

/// <summary>Writes events as a storefront would, and drops those after the end time.</summary>
internal sealed class EventLog(string tag, DateTimeOffset end, bool backfill)
{
    private readonly List<ShopEvent> _events = [];
    private readonly ArrayBufferWriter<byte> _buffer = new(4096);
    private int _messages;

    public DateTimeOffset End => end;

    /// <summary>The prefix in every id of this run, which keeps ids unique across runs.</summary>
    public string Tag => tag;

    /// <summary>The time from which events are not marked as history.</summary>
    public DateTimeOffset LiveFrom { get; init; } = DateTimeOffset.MaxValue;

    /// <summary>Returns whether the shop records an event with this name at this time.</summary>
    public Func<string, DateTimeOffset, bool> IsRecorded { get; init; } = (_, _) => true;

    public IReadOnlyList<ShopEvent> InOrder() => [.. _events.OrderBy(e => e.At)];

    public void Track(Visit visit, DateTimeOffset at, string name, Action<Utf8JsonWriter> properties) =>
        Add("track", name, visit, at, "properties", properties);

    public void Page(Visit visit, DateTimeOffset at, string name, string path, string? referrer) =>
        Add("page", name, visit, at, "properties", json =>
        {
            json.WriteString("path", path);
            json.WriteString("referrer", referrer);
        });

    public void Identify(
        Visit visit, DateTimeOffset at, Customer person, DateTimeOffset? createdAt, RegistrationTraits? self = null) =>
        Add("identify", "", visit, at, "traits", json =>
        {
            json.WriteString("email", person.Email);
            if (person.Name is not null)
            {
                json.WriteString("name", person.Name);
                json.WriteString("address", Contacts.GetAddress(person.Household ?? person.Email, person.Country));
            }

            json.WriteString("country", visit.Country);
            if (createdAt is not null)
            {
                json.WriteString("createdAt", createdAt.Value.UtcDateTime);
            }

            if (self is not null)
            {
                json.WriteNumber("birthYear", self.BirthYear);
                if (self.Birthday is { } birthday)
                {
                    json.WriteString("birthday", $"{birthday:O}");
                }

                json.WriteString("gender", self.Gender);
                json.WriteString("city", self.City);
                json.WriteStartArray("consents");
                json.WriteStartObject();
                json.WriteString("purpose", "marketing");
                json.WriteBoolean("granted", self.MarketingConsent);
                json.WriteEndObject();
                json.WriteEndArray();
            }
        });

    private void Add(
        string type, string name, Visit visit, DateTimeOffset at, string bodyName, Action<Utf8JsonWriter> body)
    {
        if (at > end || !IsRecorded(name, at))
        {
            return;
        }

        at = new DateTimeOffset(at.UtcTicks - (at.UtcTicks % TimeSpan.TicksPerMillisecond), TimeSpan.Zero);
        var messageId = $"{tag}-{++_messages}";
        _buffer.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_buffer))
        {
            WriteHead(json, type, name, messageId, visit);
            json.WriteString("timestamp", at.UtcDateTime);
            WriteContext(json, visit, at);
            json.WriteStartObject(bodyName);
            body(json);
            json.WriteEndObject();
            json.WriteEndObject();
        }

        _events.Add(new ShopEvent
        {
            At = at,
            Type = type,
            Name = name,
            MessageId = messageId,
            CustomerId = visit.CustomerId,
            Json = _buffer.WrittenSpan.ToArray(),
        });
    }

    private static void WriteHead(Utf8JsonWriter json, string type, string name, string messageId, Visit visit)
    {
        json.WriteStartObject();
        json.WriteString("type", type);
        if (type != "identify")
        {
            json.WriteString(type == "track" ? "event" : "name", name);
        }

        json.WriteString("messageId", messageId);
        if (visit.CustomerId is not null)
        {
            json.WriteString("userId", visit.CustomerId);
        }

        json.WriteString("anonymousId", visit.Device.AnonymousId);
    }

    private void WriteContext(Utf8JsonWriter json, Visit visit, DateTimeOffset at)
    {
        json.WriteStartObject("context");
        json.WriteString("ip", visit.Device.Ip);
        json.WriteString("userAgent", visit.Device.UserAgent);
        json.WriteString("sessionId", visit.SessionId);
        json.WriteStartObject("device");
        json.WriteString("id", visit.Device.DeviceId);
        json.WriteEndObject();
        json.WriteString("country", visit.Device.IpCountry);
        if (backfill && at < LiveFrom)
        {
            json.WriteBoolean("backfill", true);
        }

        json.WriteEndObject();
    }
}
