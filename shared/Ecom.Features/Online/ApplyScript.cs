using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Features.Online;

/// <summary>The Lua script that applies a delta to the stored state of one entity kind.</summary>
/// <remarks>
/// <para>
/// KEYS are the state and the applied ids. ARGV is the fields as <see cref="StateCodec.Encode"/> writes them, the
/// message ids, and the current time (ms). The script returns 1 if all messages were new. Otherwise it changes nothing
/// and returns the ids that were already applied.
/// </para>
/// <para>
/// A new state is written as is. Sums too large for Lua's numbers use HINCRBY, which is exact. Texts are compared
/// byte by byte, because Lua's comparison depends on the locale. Expired fields are dropped when the hash has doubled
/// since the last pruning, which costs constant time per added field, and readers drop any that remain. Expiry is
/// renewed and old ids are dropped once a day. Fields are read and written a thousand at a time, because Lua can unpack
/// only a few thousand values.
/// </para>
/// </remarks>
internal sealed class ApplyScript
{
    private const string Lua = """
        local ids = #ARGV - 2
        local delta = cjson.decode(ARGV[1])
        local size = #delta / 2 - 1
        local now = ARGV[ids + 2]
        if ids == 1 then
          if redis.call('ZADD', KEYS[2], 'NX', now, ARGV[2]) == 0 then return { ARGV[2] } end
        elseif ids > 1 then
          local known, scored = {}, {}
          for first = 2, ids + 1, 1000 do
            local last = math.min(first + 999, ids + 1)
            for i, score in ipairs(redis.call('ZMSCORE', KEYS[2], unpack(ARGV, first, last))) do
              if score then known[#known + 1] = ARGV[first + i - 1] end
            end
          end
          if #known > 0 then return known end
          for i = 1, ids do scored[2 * i - 1], scored[2 * i] = now, ARGV[i + 1] end
          for first = 1, 2 * ids, 2000 do
            redis.call('ZADD', KEYS[2], unpack(scored, first, math.min(first + 1999, 2 * ids)))
          end
        end

        local left = redis.call('PTTL', KEYS[1])
        local pruned, grown = 0, false
        if left == -2 then
          for first = 1, 2 * size, 2000 do
            redis.call('HSET', KEYS[1], unpack(delta, first, math.min(first + 1999, 2 * size)))
          end
          if size > 32 then redis.call('HSET', KEYS[1], '~size', size) end
        else
          local function less(a, b)
            local n = math.min(#a, #b)
            for i = 1, n do
              local x, y = string.byte(a, i), string.byte(b, i)
              if x ~= y then return x < y end
            end
            return #a < #b
          end

          local totals = delta[2 * size + 1]
          local texts = totals + delta[2 * size + 2]
          local fields = {}
          for i = 1, size do fields[i] = delta[2 * i - 1] end
          fields[size + 1] = '~size'
          for first = 1, size + 1, 1000 do
            local last = math.min(first + 999, size + 1)
            local stored, raised, count = redis.call('HMGET', KEYS[1], unpack(fields, first, last)), {}, 0
            for at = first, last do
              local old, new = stored[at - first + 1], delta[2 * at]
              if at > size then
                pruned, new = tonumber(old or '0'), nil
              elseif not old then
                -- A new field is written as is.
              elseif at > texts then
                if tonumber(old) >= tonumber(new) then new = nil end
              elseif at > totals then
                if not less(old, new) then new = nil end
              elseif #old < 16 and #new < 16 then
                new = string.format('%d', old + new)
              else
                redis.call('HINCRBY', KEYS[1], fields[at], new)
                new = nil
              end
              if new then
                raised[count + 1], raised[count + 2] = fields[at], new
                count = count + 2
              end
            end
            if count > 0 and redis.call('HSET', KEYS[1], unpack(raised)) > 0 then grown = true end
          end
        end

        if grown and redis.call('HLEN', KEYS[1]) > 2 * pruned + 64 then
          local newest = tonumber(redis.call('HGET', KEYS[1], '~newest'))
          local oldest = {}
          for name, parts in string.gmatch(spec, '([^ ;]+)([^;]*);') do
            oldest[name] = { cap = tonumber(string.match(parts, '#(%d+)') or cap) }
            for level, length, retention in string.gmatch(parts, ' (%l)(%d+):(%d+)') do
              oldest[name][level] = math.floor((newest - retention) / length)
            end
          end
          local members, gone, fields = {}, {}, redis.call('HGETALL', KEYS[1])
          for i = 1, #fields, 2 do
            local field = fields[i]
            local name, part, rest = string.match(field, '^([^:~]+):(%l):(.*)$')
            if not oldest[name] then
              -- A link, the newest event, or of a definition that the set does not know.
            elseif part == 'm' then
              local seen = tonumber(fields[i + 1])
              if seen < oldest[name].s then
                gone[#gone + 1] = field
              else
                members[name] = members[name] or {}
                table.insert(members[name], { seen, field })
              end
            elseif part then
              local level, index = string.match(rest, '^(%l)(%-?%d+)$')
              local first = level and oldest[name][level]
              if first and tonumber(index) < first then gone[#gone + 1] = field end
            end
          end
          for name, list in pairs(members) do
            local cap = oldest[name].cap
            if #list > cap then
              table.sort(list, function(a, b) return a[1] > b[1] end)
              local limit = list[cap][1]
              for i = cap + 1, #list do
                if list[i][1] < limit then gone[#gone + 1] = list[i][2] end
              end
            end
          end
          for first = 1, #gone, 1000 do
            redis.call('HDEL', KEYS[1], unpack(gone, first, math.min(first + 999, #gone)))
          end
          redis.call('HSET', KEYS[1], '~size', redis.call('HLEN', KEYS[1]))
        end

        if left < lifetime - 86400000 then
          redis.call('PEXPIRE', KEYS[1], lifetime)
          redis.call('PEXPIRE', KEYS[2], idsLifetime)
          if left ~= -2 then
            redis.call('ZREMRANGEBYSCORE', KEYS[2], '-inf', '(' .. string.format('%.0f', now - kept))
          end
        elseif ids > 0 and redis.call('PTTL', KEYS[2]) == -1 then
          redis.call('PEXPIRE', KEYS[2], idsLifetime)
        end
        return 1
        """;

    // Most visitors never return, so their applied ids expire long before their state. A week would be too short,
    // because the system may be down for longer with messages in flight.
    private const long MaxIdsLifetimeMs = 35 * TimeSpan.MillisecondsPerDay;

    /// <summary>Creates the script for one entity kind, with its retention settings embedded.</summary>
    /// <param name="retention">The retention of fields per definition, from <see cref="Retention.Encode"/>.</param>
    /// <param name="lifetime">Time to live of the state.</param>
    /// <param name="idRetention">How long applied ids are retained.</param>
    /// <param name="cap">The maximum number of members of a distinct count.</param>
    [SuppressMessage("Security", "CA5350", Justification = "Redis names scripts by their SHA-1.")]
    public ApplyScript(string retention, TimeSpan lifetime, TimeSpan idRetention, int cap)
    {
        var (lifetimeMs, idRetentionMs) = ((long)lifetime.TotalMilliseconds, (long)idRetention.TotalMilliseconds);
        Text = string.Create(CultureInfo.InvariantCulture, $"""
            local spec = '{retention}'
            local lifetime, kept, cap = '{lifetimeMs}', {idRetentionMs}, {cap}
            local idsLifetime = '{Math.Min(lifetimeMs, MaxIdsLifetimeMs)}'
            {Lua}
            """);
        Hash = SHA1.HashData(Encoding.UTF8.GetBytes(Text));
    }

    /// <summary>The script's source.</summary>
    public string Text { get; }

    /// <summary>The SHA-1 hash by which Redis identifies the loaded script.</summary>
    public byte[] Hash { get; }
}
