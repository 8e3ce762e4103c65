-- A text matches a search if search_form(text) like all(search_patterns(search)).

-- The text in lower case, without accents or wide forms, and with letters such as ß and ø spelled in ASCII.
create function search_form(original text) returns text
language sql immutable strict parallel safe
return case
    when octet_length(original) = length(original) then lower(original)
    else normalize(replace(replace(replace(
        translate(
            lower(regexp_replace(normalize(original, nfkd), '[\u0300-\u036f\u00ad\u200b-\u200f\ufeff]', '', 'g')),
            'øłđıς’', 'oldiσ'''),
        'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), nfc)
end;

-- One pattern for each word. Chinese has no spaces, so each of its characters counts as a word.
create function search_patterns(search text) returns text[]
language sql immutable strict parallel safe
return array(
    select '%' || regexp_replace(word[1], '[%_\\]', '\\\&', 'g') || '%'
    from regexp_matches(search_form(search), '[\u3400-\u9fff]|[^\s\u3400-\u9fff]+', 'g') as word);
